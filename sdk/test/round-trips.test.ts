// A distant node makes each answer that a request waits for expensive.

import { expect, test, vi } from "vitest";

import { plan } from "../src/signing/index.js";
import { sleep } from "../src/sleep.js";
import { chain, includes } from "./chain.js";
import { abci, type Request } from "./node.js";
import { message } from "./protobuf.js";

const DELAY = 150;
const payment = [{ to: "mars1you", coins: [{ denom: "umars", amount: "1" }] }];
const nameOf = ({ method, params }: Request) => params.path?.split("/")[2] ?? method;

/** Delays the mock node's answers. The result lists the calls before the first broadcast, by round trip. */
function distant(): Request[][] {
  const [answer, trips] = [fetch, [] as Request[][]];
  let [answered, isSent] = [0, false];
  vi.stubGlobal("fetch", async (address: string, init: { body: string }) => {
    const [trip, calls]: [number, Request[]] = [answered, [JSON.parse(init.body)].flat()];
    isSent ||= calls.some(({ method }) => method === "broadcast_tx_sync");
    if (!isSent) trips[trip] = [...(trips[trip] ?? []), ...calls];
    await sleep(DELAY);
    answered = Math.max(answered, trip + 1);
    return answer(address, init);
  });
  return trips;
}

test("a payment waits for its reads and for one simulation, and asks nothing twice", async () => {
  const { sender } = await chain(includes({ code: 0 }));
  const trips = distant();
  await sender.send(payment);
  expect(trips.slice(1).map((calls) => calls.map(nameOf))).toEqual([["Simulate"]]);
  const asked = trips.flat().map(({ method, params }) => JSON.stringify([method, params]));
  expect(new Set(asked).size).toBe(asked.length);
});

test.each([
  { contract: "mars1treasury", msg: { mint: {} } },
  {
    contract: "mars1wbtc",
    msg: { send: { contract: "mars1treasury", amount: "1", msg: btoa('{"mint":{}}') } },
  },
])("a mint through $contract counts the treasury's assets once, during the simulation", async (call) => {
  const minted = message([1, message([2, 50_000])], [2, message([3, message([1, "wasm-mars_mint"])])]);
  const results: Record<string, Uint8Array> = {
    Simulate: minted,
    SmartContractState: message([1, '{"assets":[{},{}]}']),
  };
  const { mars, sender } = await chain(includes({ code: 0 }), (request) => {
    const result = results[nameOf(request)];
    // The chain has moved on since the first reads.
    return result && abci(result, Number(request.params.height ?? 2));
  });
  const trips = distant();
  const { gas } = await plan(mars, sender.address, [call], {
    extraGas: 0,
  });
  // The simulation, the fee, and the close of an epoch with two assets.
  expect([trips.length, gas]).toEqual([2, 50_000 + 20_000 + 180_000 + 2 * 25_000]);
});

test.each([
  ["knows the account", undefined],
  ["has no such account", abci("account mars1me not found")],
])("nothing is simulated or sent on another chain that %s", async (_, account) => {
  const { sender, sent } = await chain(includes({ code: 0 }), (request) => {
    if (request.method === "status") return { node_info: { network: "other-1" }, sync_info: {} };
    return nameOf(request) === "Account" ? account : undefined;
  });
  const trips = distant();
  await expect(sender.send(payment)).rejects.toMatchObject({ reason: "wrong chain" });
  expect([sent, trips.flat().map(nameOf).includes("Simulate")]).toEqual([[], false]);
});

test("after a slow signature, the chain's clock decides whether the deadline has passed", async () => {
  let ahead = 0;
  const { sender, sent } = await chain(includes({ code: 0 }), ({ method }) =>
    method === "status"
      ? {
          node_info: { network: "mars-test-1" },
          sync_info: { latest_block_time: new Date(Date.now() + ahead) },
        }
      : undefined,
  );
  function onPlanned() {
    ahead = 600_000;
    vi.setSystemTime(Date.now() + 4_000);
  }
  await expect(sender.send(payment, { onPlanned })).rejects.toMatchObject({ reason: "expired" });
  expect(sent).toEqual([]);
});
