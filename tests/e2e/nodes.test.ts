// marsd through nodes that throttle, lag and lose responses. Each test has its own accounts, so they run at once.

import assert from "node:assert/strict";
import { randomBytes, randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { before, describe, type TestContext, test } from "node:test";

import { fromBech32, toBech32 } from "@cosmjs/encoding";

import * as chain from "./chain.ts";
import { listen } from "./loopback.ts";
import { exit, failure, home, output, result } from "./marsd.ts";
import {
  type Call,
  type Faults,
  field,
  PUBLIC_NODE,
  type UnreliableNode,
  unreliableNode,
} from "./unreliable.ts";

const FUNDS = 1_000_000;
const PAYERS = 13;
const payers: string[] = [];

async function node(t: TestContext, faults: Faults): Promise<UnreliableNode> {
  const proxy = await unreliableNode(chain.rpc, faults);
  t.after(proxy.close);
  return proxy;
}

/** The arguments for a network file with these nodes. */
function through(...nodes: { url: string }[]): string[] {
  const file = join(home, `${randomUUID()}.json`);
  writeFileSync(
    file,
    JSON.stringify({ ...chain.network, apis: { rpc: nodes.map(({ url }) => ({ address: url })) } }),
  );
  return ["--network", file];
}

/** A payment between two accounts that nobody else uses. */
function payment(amount = 7): { send: string[]; received: () => Promise<bigint> } {
  const payer = payers.pop() ?? assert.fail("raise PAYERS");
  const payee = toBech32(fromBech32(payer).prefix, randomBytes(20));
  return {
    send: ["tx", "bank", "send", payee, `${amount}umars`, "--from", payer],
    received: () => chain.coins(payee, "umars"),
  };
}

async function direct<T>(call: Call): Promise<T> {
  const response = await fetch(chain.rpc, { method: "POST", body: JSON.stringify(call) });
  return ((await response.json()) as { result: T }).result;
}

/** Changes what a node says about itself. */
const claiming = (info: object): Faults => ({
  intercept: async (call) => {
    if (call.method !== "status") return undefined;
    const status = await direct<{ node_info: object }>(call);
    return { ...status, node_info: { ...status.node_info, ...info } };
  },
});

/** A status that is three blocks ahead of the chain. */
async function overstated(call: Call): Promise<object | undefined> {
  if (call.method !== "status") return undefined;
  const status = await direct<{ sync_info: { latest_block_height: string } }>(call);
  status.sync_info.latest_block_height = String(Number(status.sync_info.latest_block_height) + 3);
  return status;
}

/** A chain that has these queries, and no others of IBC. */
const withQueries = (queries: Record<string, Buffer | ((request: Buffer) => Buffer)>): Faults => ({
  intercept: ({ params: { path = "", data = "" } = {} }) => {
    const query = queries[path];
    const value = typeof query === "function" ? query(Buffer.from(data, "hex")) : query;
    if (value) return { response: { code: 0, value: value.toString("base64") } };
    return path.startsWith("/ibc.")
      ? { response: { code: 6, codespace: "sdk", log: "unknown query path" } }
      : undefined;
  },
});

describe("marsd with bad nodes", { concurrency: 6 }, () => {
  before(async () => {
    while (payers.length < PAYERS) {
      payers.push(
        (await result<{ address: string }>("keys", "add", `payer${payers.length}`, "--no-backup")).address,
      );
    }
    await chain.fund(payers, [{ denom: "umars", amount: String(FUNDS) }]);
    await chain.catchUp(5);
  });

  const survivable: Record<string, Faults> = {
    "is public": { ...PUBLIC_NODE, loseResponse: 2 },
    "loses the response to every broadcast": { loseResponse: 1 },
    "is pruned and has no index": { noIndex: true, pruned: 100, lag: 2, loseResponse: 2 },
    "overstates its height, has no index and loses responses": {
      noIndex: true,
      loseResponse: 1,
      intercept: overstated,
    },
    "always lags": { lag: 3, alwaysLags: true },
  };
  for (const [what, faults] of Object.entries(survivable)) {
    test(`pays once per command through a node that ${what}`, async (t) => {
      const [proxy, { send, received }] = [await node(t, faults), payment()];
      const { txhash } = await result<{ txhash: string }>(...send, ...through(proxy));
      await output("query", "tx", txhash, ...through(proxy));
      await output(...send, ...through(proxy));
      assert.deepEqual([await received(), proxy.transactions.size], [14n, 2]);
    });
  }

  test("gets past nodes that hang, are down, run another chain or drop transactions", async (t) => {
    const hanging = await listen(createServer());
    t.after(hanging.close);
    const [down, foreign] = [await node(t, { down: true }), await node(t, claiming({ network: "other-1" }))];
    const [dropping, honest] = [
      await node(t, { dropBroadcast: 1 }),
      await node(t, { lag: 2, alwaysLags: true }),
    ];
    const { send, received } = payment();
    await output(...send, ...through(hanging, down, foreign, dropping, honest));
    assert.deepEqual([await received(), honest.transactions.size, foreign.transactions.size], [7n, 1, 0]);
  });

  test("does not sign again if the transaction itself has used the sequence", async (t) => {
    const refusal = {
      code: 32,
      codespace: "sdk",
      log: "account sequence mismatch, expected 1, got 0: incorrect account sequence",
    };
    const proxy = await node(t, {
      intercept: (call) => (call.params?.tx ? direct(call).then(() => refusal) : undefined),
    });
    const { send, received } = payment();
    await output(...send, ...through(proxy));
    assert.equal(await received(), 7n);
  });

  test("calls the outcome unknown, with the hash, if the node vanishes after the broadcast", async (t) => {
    const proxy: UnreliableNode = await node(t, {
      loseResponse: 1,
      intercept: ({ params }) => {
        proxy.faults.down = params?.tx !== undefined;
      },
    });
    const { send, received } = payment();
    const { status, txhash, message, hint } = await failure(...send, "--no-wait", ...through(proxy));
    assert.deepEqual([status, txhash], [exit.timedOut, ...proxy.transactions]);
    assert.match(message, /is unknown.*until block \d+/);
    assert(hint?.includes(`marsd query tx ${txhash}`));
    await chain.eventually("the payment", async () => (await received()) === 7n);
  });

  test("knows that a transaction is not included once another has its sequence", async (t) => {
    const [proxy, { send, received }] = [await node(t, { dropBroadcast: 1 }), payment()];
    const dropped = failure(...send, ...through(proxy));
    await chain.eventually("the broadcast", async () => proxy.transactions.size > 0);
    await output(...send, "--note", "another");
    const { status, message } = await dropped;
    assert.match(message, /never can be: another transaction/);
    assert.deepEqual([status, await received()], [exit.rejected, 7n]);
  });

  test("counts transactions in the mempool even with a fixed gas limit", async (t) => {
    const [proxy, { send, received }] = [await node(t, {}), payment()];
    await output(...send, "--gas", "200000", "--no-wait", ...through(proxy));
    await output(...send, "--gas", "200000", ...through(proxy));
    assert.equal(await received(), 14n);
  });

  test("refuses a payment that leaves too little for its fee", async () => {
    const { status, txhash } = await failure(...payment(FUNDS - 100).send, "--gas-prices", "0.025umars");
    assert.deepEqual({ status, txhash }, { status: exit.rejected, txhash: null });
  });

  test("prepares an emergency pause although one request in ten is throttled", async (t) => {
    const proxy = await node(t, { throttle: 10 });
    await output("tx", "pause-all", "--from", "guardian", "--dry-run", ...through(proxy));
    assert(proxy.counts.throttled > 0);
  });

  test("does not ask again before a Retry-After ends, and keeps the node's key to itself", async (t) => {
    const proxy = await node(t, { throttle: 1, retryAfter: 100 });
    const { status, message } = await failure("status", "--node", `${proxy.url}/secret`);
    assert.deepEqual([status, proxy.counts.requests], [exit.unreachable, 1]);
    assert.match(message, /429.*asks to wait/);
    assert.doesNotMatch(message, /secret/);
  });

  test("pays through CometBFT 1.0", async (t) => {
    await output(...payment().send, ...through(await node(t, claiming({ version: "1.0.1" }))));
  });

  test("takes the gas price from a fee market, within a limit", async (t) => {
    const send = [...payment().send, "--dry-run", "--gas", "200000"];
    const price = "400000000000000000";
    const feemarket = (amount: string) => ({
      "/feemarket.feemarket.v1.Query/GasPrice": field(1, field(1, "umars"), field(2, amount)),
    });
    const osmosis = (denom: string) => ({
      "/osmosis.txfees.v1beta1.Query/GetEipBaseFee": field(1, price),
      "/osmosis.txfees.v1beta1.Query/BaseDenom": field(1, denom),
    });
    const on = async (queries: Record<string, Buffer>) => [
      ...send,
      ...through(await node(t, withQueries(queries))),
    ];
    const fee = async (...args: string[]) =>
      (await result<{ fee: { amount: string }[] }>(...args)).fee[0]?.amount;
    const injective = { "/injective.txfees.v1beta1.Query/GetEipBaseFee": field(1, field(1, price)) };
    for (const market of [feemarket(price), osmosis("umars"), injective])
      assert.equal(await fee(...(await on(market))), "100000");
    assert.equal(await fee(...(await on(osmosis("uosmo")))), await fee(...send));
    assert.equal(await fee(...(await on(injective)), "--gas-prices", "1umars"), "200000");
    assert.equal(await fee(...(await on(feemarket(`${price}00`)))), "750000");
  });

  test("finds the origin of a coin with ibc-go 8 and 10", async (t) => {
    const trace = ["channel-0", "channel-110000"].map((channel_id) => ({ port_id: "transfer", channel_id }));
    const versions = {
      DenomTrace: field(1, field(1, "transfer/channel-0/transfer/channel-110000"), field(2, "factory/a/b")),
      Denom: field(
        1,
        field(1, "factory/a/b"),
        ...trace.map((hop) => field(3, field(1, hop.port_id), field(2, hop.channel_id))),
      ),
    };
    for (const [query, response] of Object.entries(versions)) {
      const proxy = await node(
        t,
        withQueries({ [`/ibc.applications.transfer.v1.Query/${query}`]: response }),
      );
      const found = await result<{ denom: object }>(
        "query",
        "ibc",
        "denom",
        `ibc/${"A".repeat(64)}`,
        ...through(proxy),
      );
      assert.deepEqual(found.denom, { base: "factory/a/b", trace });
    }
  });

  test("reads every page of channels", async (t) => {
    const channel = (port: string) => field(1, field(6, port), field(7, "channel-0"));
    const page = (request: Buffer) =>
      request.includes("more")
        ? channel("transfer")
        : Buffer.concat([channel("icahost"), field(2, field(1, "more"))]);
    const proxy = await node(t, withQueries({ "/ibc.core.channel.v1.Query/Channels": page }));
    const channels = await result<{ port_id: string }[]>("query", "ibc", "channels", ...through(proxy));
    assert.deepEqual(
      channels.map(({ port_id }) => port_id),
      ["icahost", "transfer"],
    );
  });
});
