// marsd and the keeper while blocks are full. A proxy plays the fee market and the mempool.

import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, describe, type TestContext, test } from "node:test";

import { toBech32 } from "@cosmjs/encoding";
import { coins, decodeTxRaw } from "@cosmjs/proto-signing";

import * as chain from "./chain.ts";
import { WAIT_LIMIT } from "./limit.ts";
import { exit, failure, home, marsd, output, result } from "./marsd.ts";
import { field, unreliableNode } from "./unreliable.ts";

const FUNDS = 5_000_000;
const PAYERS = 14;
const payers: string[] = [];
const nextPayer = (): string => payers.pop() ?? assert.fail("raise PAYERS");

interface Version {
  bytes: Buffer;
  hash: string;
  fee: number;
  gas: number;
}

interface Congestion {
  /** The gas price until the first broadcast, in thousandths of a umars. */
  initial?: number;
  /** The gas price from then on. */
  surge?: number;
  /** The version that gets into a block after the second broadcast. */
  includes?: "first" | "latest" | "none";
  refusesFirst?: boolean;
  noIndex?: boolean;
}

async function congested(
  t: TestContext,
  { initial = 40, surge = 400, includes = "latest", refusesFirst, noIndex = false }: Congestion = {},
) {
  const versions: Version[] = [];
  const include = (version?: Version) =>
    chain.reader.broadcastTx(version?.bytes ?? assert.fail("not sent"), WAIT_LIMIT, 100);
  let broadcasts = 0;
  const proxy = await unreliableNode(chain.rpc, {
    noIndex,
    intercept: async ({ params: { path, tx } = {} }) => {
      if (path === "/feemarket.feemarket.v1.Query/GasPrice") {
        const price = `${broadcasts === 0 ? initial : surge}${"0".repeat(15)}`;
        return {
          response: { code: 0, value: field(1, field(1, "umars"), field(2, price)).toString("base64") },
        };
      }
      if (tx === undefined) return undefined;
      const bytes = Buffer.from(tx, "base64");
      const [hash, { fee }] = [
        createHash("sha256").update(bytes).digest("hex").toUpperCase(),
        decodeTxRaw(bytes).authInfo,
      ];
      if (versions.at(-1)?.hash !== hash)
        versions.push({ bytes, hash, fee: Number(fee?.amount[0]?.amount), gas: Number(fee?.gasLimit) });
      if (++broadcasts === 1 && refusesFirst)
        return { code: 13, codespace: "sdk", log: "the mempool is crowded: insufficient fee" };
      if (broadcasts === 2 && includes !== "none") await include(versions.at(includes === "first" ? 0 : -1));
      return { code: 0, codespace: "", log: "" };
    },
  });
  t.after(proxy.close);
  return { url: proxy.url, versions, include, fees: () => versions.map(({ fee }) => fee) };
}

/** A payment whose first fee is 10,000 umars. `totals` has what arrived, and what the payer spent besides. */
function payment({ url }: { url: string }, amount = 7): { send: string[]; totals: () => Promise<number[]> } {
  const [payer, payee] = [nextPayer(), toBech32("mars", randomBytes(20))];
  return {
    send: ["tx", "bank", "send", payee, `${amount}umars`, "--from", payer, "--gas", "200000", "--node", url],
    totals: async () => {
      const received = Number(await chain.coins(payee, "umars"));
      return [received, FUNDS - received - Number(await chain.coins(payer, "umars"))];
    },
  };
}

const hashOf = async (...args: string[]): Promise<string> =>
  (await result<{ txhash: string }>(...args)).txhash;

before(async () => {
  while (payers.length < PAYERS) {
    payers.push(
      (await result<{ address: string }>("keys", "add", `payer${payers.length}`, "--no-backup")).address,
    );
  }
  await chain.fund(payers, coins(FUNDS, "umars"));
});
after(chain.disconnect);

describe("marsd", { concurrency: 8 }, () => {
  const replaced: Record<string, Congestion> = {
    "replaces a transaction that is outbid": {},
    "replaces one that a crowded mempool refuses": { refusesFirst: true },
    "reports the first version if that is included after all": { includes: "first" },
    "finds the first version without an index": { includes: "first", noIndex: true },
  };
  for (const [name, congestion] of Object.entries(replaced)) {
    test(name, async (t) => {
      const node = await congested(t, congestion);
      const { send, totals } = payment(node);
      const hash = await hashOf(...send);
      assert.deepEqual(node.fees(), [10_000, 100_000]);
      const [won, lost] = congestion.includes === "first" ? node.versions : [...node.versions].reverse();
      await assert.rejects(node.include(lost), /account sequence mismatch/);
      assert.deepEqual([hash, await totals()], [won?.hash, [7, won?.fee]]);
      assert.equal(await hashOf("query", "tx", lost?.hash ?? ""), hash);
    });
  }

  test("pays no more than the maximum that it shows", async (t) => {
    const { send, totals } = payment(await congested(t, { surge: 1_000_000 }));
    const { max_fee } = await result<{ max_fee: { amount: string }[] }>(...send, "--dry-run");
    await output(...send);
    assert.deepEqual([max_fee[0]?.amount, await totals()], ["750000", [7, 750_000]]);
  });

  test("doubles a fee that a crowded mempool refuses while the price stays", async (t) => {
    const node = await congested(t, { surge: 40, refusesFirst: true });
    await output(...payment(node).send);
    assert.deepEqual(node.fees(), [10_000, 20_000]);
  });

  test("offers the listed price if it cannot pay the market's, and says so", async (t) => {
    const node = await congested(t, { initial: 400 });
    const { status, stderr } = await marsd(payment(node, FUNDS - 50_000).send);
    assert.match(stderr, /offers the listed 0.03umars/);
    assert.deepEqual([status, node.fees()], [exit.success, [6_000]]);
  });

  test("keeps a gas price that the user has set", async (t) => {
    const node = await congested(t);
    await output(...payment(node).send, "--gas-prices", "0.05umars");
    assert.deepEqual(node.fees(), [10_000]);
  });

  test("does not raise a fee with the coins that the payment needs", async (t) => {
    const node = await congested(t);
    await output(...payment(node, FUNDS - 50_000).send);
    assert.deepEqual(node.fees(), [10_000]);
  });

  test("finds the first version under the hash of an unknown outcome", async (t) => {
    const giveUpAfter = async (seconds: number) => {
      const node = await congested(t, { includes: "none" });
      return { node, ...(await failure(...payment(node).send, "--timeout", `${seconds}s`)) };
    };
    // On a busy machine, five seconds can pass before marsd raises the fee.
    const quick = await giveUpAfter(5);
    const { node, status, txhash, message } = quick.node.versions.length > 1 ? quick : await giveUpAfter(60);
    const [first, second] = node.versions;
    assert.deepEqual([status, txhash], [exit.timedOut, second?.hash]);
    assert(message.includes(`at lower fees, as ${first?.hash}`), message);
    await node.include(first);
    assert.equal(await hashOf("query", "tx", txhash ?? ""), first?.hash);
  });
});

describe("the keeper", () => {
  /** Has a keeper burn lost coins. Returns the gas prices that it offered, and checks its record of fees. */
  async function offers(
    t: TestContext,
    maxDailySpend: string,
    maxPrice = "0.3umars",
    congestion: Congestion = {},
  ): Promise<string[]> {
    const [node, key, file] = [await congested(t, congestion), nextPayer(), join(home, "keeper.toml")];
    await output("tx", "treasury", "mint", "3USDC", "--from", "minter");
    await output("tx", "token", "to-coins", "2USDM", "--from", "minter");
    const minter = await chain.connect("minter");
    await minter.sendTokens(
      chain.address("minter"),
      chain.mars.network.address("usdm"),
      coins(2_000_000, "uusdm"),
      chain.gasFactor,
    );
    minter.disconnect();
    writeFileSync(
      file,
      `[chain]\nnodes = ["${node.url}"]\nkey = "${key}"\nmax_gas_price = "${maxPrice}"\nmax_daily_spend = "${maxDailySpend}"\n`,
    );
    await output("keeper", "once", "burn", "--config", file);
    const record = readFileSync(join(home, "locks", `${chain.network.chain_id}-${key}.spent`), "utf8");
    assert.equal(Number(record.split(/\s+/)[1]), FUNDS - Number(await chain.coins(key, "umars")));
    return node.versions.map(({ fee, gas }) => (fee / gas).toFixed(2));
  }

  test("raises its fee up to max_gas_price", async (t) => {
    assert.deepEqual(await offers(t, "1MARS"), ["0.05", "0.30"]);
  });

  test("offers the listed price if it cannot pay the market's", async (t) => {
    assert.deepEqual(await offers(t, "1000MARS", "100umars", { initial: 80_000, surge: 80_000 }), ["0.03"]);
  });

  test("does not raise it beyond the day's budget", async (t) => {
    assert.deepEqual(await offers(t, "0.06MARS"), ["0.05"]);
  });
});
