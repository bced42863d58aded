// The limits of the generated nginx.conf, in front of a real node and faucet.

import assert from "node:assert/strict";
import { Socket } from "node:net";
import { type TestContext, test } from "node:test";

import { toBech32 } from "@cosmjs/encoding";

import { type Answer, Client, call, SIMULATE } from "./client.ts";

let clients = 10;
const newClient = () => new Client(clients++);
const simulation = call("abci_query", { path: SIMULATE });
const ABCI_QUERY = "/cosmos.base.tendermint.v1beta1.Service/ABCIQuery";
const nested = call("abci_query", {
  path: ABCI_QUERY,
  data: Buffer.from("\x12\x0d/app/simulate").toString("hex"),
});
/** More than a burst of simulations, but within all other limits. */
const SEVERAL = 16;

async function burst(count: number, send: (client: Client) => Promise<Answer>): Promise<Answer[]> {
  const client = newClient();
  return Promise.all(Array.from({ length: count }, () => send(client)));
}

/** Returns how many requests got through. */
function assertThrottled(answers: Answer[], retryAfter = "1"): number {
  const refused = answers.filter(({ status }) => status === 429);
  assert.ok(
    refused.length > 0 && refused.length < answers.length,
    `${refused.length} of ${answers.length} were refused`,
  );
  for (const { headers } of answers) assert.equal(headers["access-control-allow-origin"], "*");
  for (const { headers } of refused) assert.equal(headers["retry-after"], retryAfter);
  return answers.length - refused.length;
}

test("RPC, batches, REST and gRPC reach the node, 25 at once", async () => {
  for (const send of [
    (client: Client) => client.send("POST", "/", `[${Array(20).fill(call("status"))}]`),
    (client: Client) => client.send("GET", "/cosmos/base/tendermint/v1beta1/node_info"),
    (client: Client) => client.grpc("/cosmos.base.tendermint.v1beta1.Service/GetNodeInfo"),
  ]) {
    for (const { body } of await burst(25, send)) assert.match(body, /practice-1/);
  }
  assert.match((await newClient().send("GET", "/feemarket/v1/gas_prices")).body, /uusdc/);
});

test("responses are compressed for a client that asks for it", async () => {
  const { headers } = await newClient().send("POST", "/", call("status"), { "accept-encoding": "gzip" });
  assert.equal(headers["content-encoding"], "gzip");
});

const hexPath = Buffer.from(SIMULATE).toString("hex");
const simulations: Record<string, (client: Client) => Promise<Answer>> = {
  "JSON-RPC": (client) => client.send("POST", "/", simulation),
  "the app's path": (client) => client.send("POST", "/", call("abci_query", { path: "/app/simulate" })),
  "a batch": (client) => client.send("POST", "/", `[${call("status")},${simulation}]`),
  "a long body": (client) => client.send("POST", "/", simulation.padStart(120_000).padEnd(250_000)),
  "a false label": (client) => client.send("POST", "/", simulation, { "mars-label": "plain" }),
  "a URL in hex": (client) => client.send("GET", `/abci%5Fquery?path=0x${hexPath}`),
  REST: (client) => client.send("POST", "/cosmos/tx/v1beta1/simulate", "{}"),
  "REST's ABCI query": (client) => client.send("GET", "/cosmos/base/tendermint/v1beta1/abci_query"),
  gRPC: (client) => client.grpc(SIMULATE),
  "gRPC's ABCI query": (client) => client.grpc(ABCI_QUERY),
};
for (const [way, send] of Object.entries(simulations)) {
  test(`simulations are limited with ${way}`, async () => {
    assertThrottled(await burst(SEVERAL, send));
  });
}

test("what cannot be limited is refused", async () => {
  for (const [path, body, status, reason] of [
    ["/", `[${simulation},\n${simulation}]`, 400, /at most 1 simulation/],
    ["/", simulation.replace("Simulate", "Simu\\u006Cate"), 400, /escaped letters/],
    ["/", nested, 403, /inner query/],
    ["/", `[${simulation},${nested}]`, 403, /inner query/],
    ["/", nested.replace("ABCIQuery", "ABCI\\u0051uery"), 400, /escaped letters/],
    ["/", call("genesis"), 403, /genesis/],
    ["/genesis_chunked", "", 403, /genesis/],
    ["/", " ".repeat(256 * 1024 + 1), 413, /Too Large/],
  ] as const) {
    const answer = await newClient().send("POST", path, body);
    assert.match(answer.body, reason);
    assert.equal(answer.status, status);
  }
  const web = await newClient().send("POST", SIMULATE, "", { "content-type": "application/grpc-web" });
  assert.equal(web.status, 415);
});

test("a body in tiny chunks hides nothing", async () => {
  const { sent, answer } = newClient().open("POST", "/");
  for (const letter of `[${simulation},${simulation}]`.padStart(100_000)) sent.write(letter);
  sent.end();
  assert.match((await answer).body, /in one piece|at most 1 simulation/);
});

test("requests are limited", async () => {
  assertThrottled(await burst(150, (client) => client.send("GET", "/health")));
});

test("unfinished requests are limited", async () => {
  const client = newClient();
  const requests = Array.from({ length: 33 }, () => client.open("POST", "/", { "content-length": "1" }));
  for (const { sent } of requests) sent.flushHeaders();
  assert.equal((await Promise.race(requests.map(({ answer }) => answer))).status, 429);
  for (const { sent } of requests) sent.destroy();
});

/** Returns how many websockets opened. They stay open until the test ends. */
async function countOpen(context: TestContext, attempts: Promise<Socket | Answer>[]): Promise<number> {
  const results = await Promise.all(attempts);
  for (const result of results) if (result instanceof Socket) context.after(() => result.destroy());
  for (const result of results) if (!(result instanceof Socket)) assert.equal(result.status, 429);
  return results.filter((result) => result instanceof Socket).length;
}

test("a client gets 6 websockets and all get 400, which leaves HTTP working", async (context) => {
  const open = (client: Client) =>
    countOpen(
      context,
      Array.from({ length: 8 }, () => client.websocket()),
    );
  const first = newClient();
  let total = await open(first);
  assert.equal(total, 6);
  for (let others = 0; others < 70; others++) total += await open(newClient());
  assert.equal(total, 400);
  assert.match((await first.send("GET", "/status")).body, /practice-1/);
});

test("the websocket's address serves no plain request", async () => {
  for (const path of ["/websocket", "/status%2F..%2Fwebsocket"]) {
    const { status, headers } = await newClient().send("POST", path, simulation);
    assert.deepEqual([status, headers["sec-websocket-version"]], [400, "13"]);
  }
});

test("the faucet pays three clients who each ask five times at once", async () => {
  const address = toBech32("mars", new Uint8Array(20).fill(1));
  const ask = (client: Client) => client.send("POST", "/credit", JSON.stringify({ address, denom: "uusdc" }));
  const answers = await Promise.all([burst(5, ask), burst(5, ask), burst(5, ask)]);
  for (const { body } of answers.flat()) assert.equal(body, "ok");
  const balances = await newClient().send("GET", `/cosmos/bank/v1beta1/balances/${address}`);
  assert.match(balances.body, /"1500000000"/);
});

test("a client may ask the faucet five times, not counting a browser's preflights", async () => {
  const answers = await burst(8, async (client) => {
    assert.equal((await client.send("OPTIONS", "/credit")).status, 204);
    return client.send("POST", "/credit", "{}");
  });
  assert.equal(assertThrottled(answers, "60"), 5);
});
