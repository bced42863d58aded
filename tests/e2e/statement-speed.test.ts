// Measures statements of shops and of accounts against ones with ten times the rows. It runs only when named.

import assert from "node:assert/strict";
import { ECDH, generateKeyPairSync, sign } from "node:crypto";
import { test } from "node:test";

import { invoiceText, readStatement, statementFile } from "mars-sdk";

import * as chain from "./chain.ts";
import { accountWith, timedStatement } from "./long-statement.ts";
import { output, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { withUsdm } from "./stage.ts";

const PER_TRANSACTION = 50;
const period = "2000..2100";
const timeZone = "Europe/Madrid";

/** Registers a merchant, and pays it a cent so many times. */
async function merchantWith(payments: number): Promise<number> {
  const { privateKey: key, publicKey } = generateKeyPairSync("ec", { namedCurve: "secp256k1" });
  const point = publicKey.export({ type: "spki", format: "der" }).subarray(-65);
  const till = `${ECDH.convertKey(point, "secp256k1", undefined, "hex", "compressed")}`;
  const { receipt } = await result<{ receipt: { merchant: string } }>(
    "tx",
    "payments",
    "open",
    "Kiosk",
    "--till",
    till,
    "--from",
    "minter",
  );
  const [merchant, expiry] = [Number(receipt.merchant), (await chain.now()) + 86_400];
  const [chainId, contract] = [chain.network.chain_id, chain.contracts.payments.address];
  const payment = (number: number) => {
    const invoice = { merchant, id: `sale-${number}`, usdm: "10000", expiry };
    const signature = sign("sha256", Buffer.from(invoiceText({ chainId, contract, invoice })), {
      key,
      dsaEncoding: "ieee-p1363",
    }).toString("hex");
    const msg = btoa(JSON.stringify({ pay: { invoice, signature, deadline: expiry } }));
    return { contractAddress: protocol.usdm, msg: { send: { contract, amount: invoice.usdm, msg } } };
  };
  await withUsdm("trader", BigInt(payments) * 10_000n);
  const client = await chain.connect("trader");
  const fee = { gas: "25000000", amount: [{ denom: chain.feeDenom, amount: "1000000" }] };
  for (let paid = 0; paid < payments; paid += PER_TRANSACTION) {
    await client.executeMultiple(
      chain.address("trader"),
      Array.from({ length: PER_TRANSACTION }, (_, index) => payment(paid + index)),
      fee,
    );
  }
  client.disconnect();
  return merchant;
}

const clients: Record<string, (merchant: number) => Promise<string>> = {
  marsd: (merchant) =>
    output("query", "payments", "statement", `${merchant}`, "--period", period, "--time-zone", timeZone),
  "mars-sdk": async (merchant) =>
    statementFile(await readStatement(chain.mars, { merchant, period, timeZone }), "csv").text,
};

test("ten times the payments take about ten times as long", async (t) => {
  const [small, large] = [await merchantWith(1_000), await merchantWith(10_000)];
  for (const [name, statement] of Object.entries(clients)) {
    const time = async (merchant: number, rows: number) => {
      const start = performance.now();
      assert.equal((await statement(merchant)).trimEnd().split("\n").length, 1 + rows);
      return performance.now() - start;
    };
    // The runs alternate, so that other load on the machine slows both.
    let [short, long] = [0, 0];
    for (let run = 0; run < 3; run++) {
      short += (await time(small, 1_000)) / 3;
      long += (await time(large, 10_000)) / 3;
    }
    t.diagnostic(
      `${name}: ${short.toFixed()} ms and ${long.toFixed()} ms, ${(long / short).toFixed(1)} times as long`,
    );
    assert(long < 15 * short, `${name} took ${long} ms against ${short} ms`);
  }
});

test("an account's statement of 100,000 rows takes at most 12 times as long as one of 10,000", async (t) => {
  const [small, large] = [await accountWith(10_000), await accountWith(100_000)];
  for (const format of [["--csv"], ["--output", "json"], []]) {
    const [short, long] = [await timedStatement(small, format), await timedStatement(large, format)];
    const figures = [short, long].map(
      ({ seconds, megabytes }) => `${seconds.toFixed(1)} s in ${megabytes} MB`,
    );
    t.diagnostic(`${format.join(" ") || "text"}: ${figures.join(" and ")}`);
    assert(long.seconds <= 12 * short.seconds && long.megabytes < 500, figures.join(" and "));
    assert.match(long.progress, /reading/);
  }
});
