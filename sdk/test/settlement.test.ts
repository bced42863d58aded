import { describe, expect, test, vi } from "vitest";

import vectors from "../../tests/vectors/checkout.json" with { type: "json" };
import { parseLink, Rpc, verifyPayment } from "../src/index.js";
import { encodeMessage } from "../src/wire.js";
import { node, serve } from "./node.js";

const signed = parseLink(vectors.settled_link) ?? expect.unreachable();
const OTHER = "ab".repeat(64);

/** The node gives these results to one search after another, and then finds nothing. */
function verify(changes: object, ...searches: object[]): Promise<boolean> {
  serve(node(() => searches.shift() ?? { txs: [] }));
  return verifyPayment(new Rpc("http://127.0.0.1/"), { ...vectors.payment, ...changes }, signed);
}

test.each(vectors.settlements as [string, object, boolean][])(
  "a payment with %s",
  async (_, changes, expected) => {
    expect(await verify(changes)).toBe(expected);
  },
);

describe("on a contract that records no key", () => {
  const pay = (signature: string) => ({ pay: { invoice: signed.invoice, signature } });

  function found(message: object, changes = {}) {
    const event = { _contract_address: signed.contract, merchant: "1", invoice: "1001", ...changes };
    const attributes = Object.entries(event).map(([key, value]) => ({ key, value }));
    const tx = btoa(`\n\xff${JSON.stringify(message)}\x12`);
    return { txs: [{ tx, tx_result: { events: [{ type: "wasm-mars_payment", attributes }] } }] };
  }

  describe.each<[string, (message: object) => object]>([
    ["a call", (message) => message],
    ["a cw20 hook", (message) => ({ send: { msg: encodeMessage(message) } })],
    ["a proxy's cw20 hook", (message) => ({ msg: encodeMessage({ send: { msg: encodeMessage(message) } }) })],
    ["an IBC memo", (action) => ({ memo: JSON.stringify({ mars: { action } }, null, 1) })],
  ])("the signature in %s", (_, wrap) => {
    test.each([
      ["confirms the invoice", signed.signature.toUpperCase(), true],
      ["shows another one", OTHER, false],
    ])("%s", async (_, signature, expected) => {
      expect(await verify({}, found(wrap(pay(signature))))).toBe(expected);
    });
  });

  test("a late index is asked again", async () => {
    expect(await verify({}, { txs: [] }, found(pay(OTHER)))).toBe(false);
  });

  const answers = (result: object) => node(() => result);
  const status = (status: number) => () => new Response(null, { status });
  const rpc = () => new Rpc("http://127.0.0.1/");

  test("three seconds of throttling do not let another invoice pass", async () => {
    serve((body) => (Date.now() < end ? status(429)() : answers(found(pay(OTHER)))(body)));
    const end = Date.now() + 3_000;
    expect(await verifyPayment(rpc(), vectors.payment, signed)).toBe(false);
  });

  test.each([
    ["has no index", answers(new Error("transaction indexing is disabled")), "disabled", 0],
    ["shows no invoice", answers(found({ execute: { proposal: 1 } })), "no invoice", 0],
    ["shows megabytes of other text", answers(found({ text: "A".repeat(8_000_001) })), "no invoice", 0],
    ["finds another merchant's payment", answers(found(pay(OTHER), { merchant: "2" })), "not find", 5_000],
    [
      "finds another contract's event",
      answers(found(pay(OTHER), { _contract_address: "mars1x" })),
      "not find",
      5_000,
    ],
    ["keeps throttling", status(429), "429", 5_000],
    ["hangs", () => new Promise<Response>(() => {}), "did not answer", 5_000],
  ])("a payment counts as unverified if the node %s", async (_, respond, cause, wait) => {
    serve(respond);
    const [start, onUnverified] = [Date.now(), vi.fn()];
    expect(await verifyPayment(rpc(), vectors.payment, signed, { onUnverified })).toBe(true);
    expect([Date.now() - start, onUnverified.mock.calls.join()]).toEqual([
      wait,
      expect.stringContaining(cause),
    ]);
  });
});
