// Payouts and the scanner, in cases that a test chain cannot produce quickly. tests/e2e has the others.

import { bech32 } from "@scure/base";
import { beforeEach, expect, test, vi } from "vitest";

import { type PayoutStore, Payouts, Scanner } from "../src/exchange/index.js";
import { Mars } from "../src/index.js";
import { Sender } from "../src/signing/index.js";
import { atSequence, chain, congested, draws, feeEvent, feeOf, includes, wallet } from "./chain.js";
import { file } from "./network.js";
import { abci, node, type Request, serve } from "./node.js";

const addressOf = (byte: number) => bech32.encodeFromBytes("mars", new Uint8Array(20).fill(byte));
const to = addressOf(7);
const payment = { to, amount: "0.001 MARS", memo: "42" };
const accepted = { code: 0 };

beforeEach(() => draws(1, 2, 3, 4, 5, 6));

function newStore(): PayoutStore {
  const texts = new Map<string, string>();
  return {
    get: async (name) => texts.get(name),
    add: async (name, text) => texts.has(name) || texts.set(name, text),
  };
}

/** Fails when it adds a name with this beginning. */
const failingAt = (kind: string, store: PayoutStore): PayoutStore => ({
  get: store.get,
  add: (name, text) =>
    name.startsWith(kind) ? Promise.reject(new Error("disk full")) : store.add(name, text),
});

/** Aborts after a minute of the mock clock. */
function patience(): { signal: AbortSignal } {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), 60_000);
  return { signal: controller.signal };
}

/** A chain on which the key "a" has a stored transaction that the node has dropped. It includes all later ones. */
async function afterDrop(override: (request: Request) => unknown = () => undefined) {
  let isDropped = false;
  const found = await chain(
    (tx, blocks) =>
      (!isDropped || (tx === found.sent[0] && blocks.length > 1) || blocks.push(tx)) && accepted,
    (request) => (isDropped ? override(request) : undefined),
  );
  const payouts = new Payouts(found.mars, found.sender, newStore());
  await expect(payouts.pay("a", payment, { signal: AbortSignal.abort() })).rejects.toThrow("was not found");
  isDropped = true;
  return { ...found, payouts };
}

test("a key is paid once, however its payment is written, and then needs no node", async () => {
  const { mars, sender, sent } = await chain(includes(accepted));
  const payouts = new Payouts(mars, sender, newStore());
  const paid = await payouts.pay("a", payment);
  serve(() => expect.unreachable());
  const again = { ...payment, to: to.toUpperCase(), amount: mars.network.amount("0.0010MARS") };
  expect(await payouts.pay("a", again)).toEqual(paid);
  expect(sent).toHaveLength(1);
});

test("a key refuses any other payment, whether it is paid or waiting", async () => {
  const { payouts, blocks } = await afterDrop();
  for (const paid of [0, 1]) {
    for (const [field, change] of [
      ["to", { to: addressOf(8) }],
      ["amount", { amount: "0.002 MARS" }],
      ["asset", { amount: "0.001 USDC" }],
      ["memo", { memo: undefined }],
    ] as const)
      await expect(payouts.pay("a", { ...payment, ...change })).rejects.toMatchObject({
        name: "KeyReused",
        field,
      });
    expect(blocks).toHaveLength(1 + paid);
    await payouts.pay("a", payment);
  }
  await expect(payouts.pay("a", { to, amount: "1 MARS" })).rejects.toThrow(
    '"amount" is "1000", not "1000000"',
  );
});

test("a key that is no text, and a memo that would be lost, are refused", async () => {
  const { mars, sender } = await chain(includes(accepted));
  const payouts = new Payouts(mars, sender, newStore());
  for (const key of ["", 7, undefined])
    await expect(payouts.pay(key as string, payment)).rejects.toThrow("must be a string that is not empty");
  await expect(payouts.pay("a", payment, { memo: "7" } as object)).rejects.toThrow("belongs in its payment");
});

test.each([
  [{ memo: 2002 }, "memo must be a string"],
  [{ note: "2002" }, 'no field "note"'],
  [{ amount: 12.5 }, 'amount must be a string such as "12.5 USDM"'],
])("a payment with %o is refused, and leaves its key free", async (change, cause) => {
  const { mars, sender, sent } = await chain(includes(accepted));
  const payouts = new Payouts(mars, sender, newStore());
  await expect(payouts.pay("a", { ...payment, ...(change as object) })).rejects.toMatchObject({
    name: "RangeError",
    message: expect.stringContaining(cause),
  });
  await payouts.pay("a", payment);
  expect(sent).toHaveLength(1);
});

test("a stored transaction is sent again, even after ten minutes", async () => {
  const { payouts, sent } = await afterDrop();
  vi.setSystemTime(Date.now() + 3_600_000);
  expect(await payouts.pay("a", payment)).toMatchObject({ height: 2 });
  expect(new Set(sent).size).toBe(1);
});

test.each([0, 5])("a key whose place an equal payment took is paid too: random gas %i more", async (more) => {
  const { payouts, blocks } = await afterDrop();
  draws(1 + more, 8, 9);
  const [b, a] = [await payouts.pay("A", payment), await payouts.pay("a", payment)];
  expect([b.height, a.height, blocks.length]).toEqual([2, 3, 3]);
});

test("an equal payment that was signed without the store is neither claimed nor repeated", async () => {
  const { mars, sender, payouts, blocks } = await afterDrop();
  const { hash } = await sender.send(mars.transfer(to, payment.amount), { memo: "42" });
  await expect(payouts.pay("a", payment)).rejects.toMatchObject({ name: "OutcomeUnknown", lookalike: hash });
  expect(blocks).toHaveLength(2);
});

test("an expired transaction is signed again", async () => {
  const { payouts, sent, sender, blocks } = await afterDrop(({ method, params }): unknown => {
    if (params.tx === sent[0]) return { code: 30, codespace: "sdk" };
    if (method !== "abci_query" || new Set(sent).size > 1) return undefined;
    if (params.path?.endsWith("Account")) return atSequence(1, 1_002, sender.address);
    return undefined;
  });
  const paid = payouts.pay("a", payment, {
    onPlanned: () => void blocks.push(...Array(1_001).fill("other")),
  });
  expect(await paid).toMatchObject({ height: 1_003 });
  expect(new Set(sent).size).toBe(2);
});

test("a failed transaction is reported, and the next call signs again", async () => {
  const failure = { txs_results: [{ code: 11, log: "out of gas", events: [feeEvent] }] };
  const { mars, sender, blocks } = await chain(
    (tx, all) => (all.includes(tx) || all.push(tx)) && accepted,
    ({ method, params }) => (method === "block_results" && params.height === "2" ? failure : undefined),
  );
  const payouts = new Payouts(mars, sender, newStore());
  await expect(payouts.pay("a", payment)).rejects.toMatchObject({ name: "TransactionFailed" });
  for (const _ of [1, 2]) expect(await payouts.pay("a", payment)).toMatchObject({ height: 3 });
  expect(blocks).toHaveLength(3);
});

test("a rejected transaction stays open, because another call can send it", async () => {
  const { mars, sender, sent } = await chain(() => ({ code: 13, codespace: "sdk", log: "insufficient fee" }));
  const payouts = new Payouts(mars, sender, newStore());
  for (const _ of [1, 2]) {
    await expect(payouts.pay("a", payment, patience())).rejects.toMatchObject({
      name: "OutcomeUnknown",
      message: expect.stringContaining("insufficient fee"),
    });
  }
  expect(new Set(sent).size).toBe(1);
});

test("a node that has pruned the payment's block does not lead to another", async () => {
  let isPruned = true;
  const { payouts, sent, blocks } = await afterDrop(({ method, params }) => {
    if (method === "tx") return new Error("tx not found");
    if (!isPruned) return undefined;
    if (method === "block") return new Error("lowest height is 8000");
    if (!params.path?.endsWith("Account")) return undefined;
    return params.height ? abci("version does not exist") : atSequence(2, 9_000);
  });
  blocks.push(sent[0] ?? "");
  await expect(payouts.pay("a", payment, patience())).rejects.toMatchObject({
    name: "OutcomeUnknown",
    message: expect.stringContaining("The node could not tell: lowest height is 8000"),
  });
  isPruned = false;
  expect(await payouts.pay("a", payment)).toMatchObject({ height: 2 });
  expect(new Set(sent).size).toBe(1);
});

test("an unused sequence on another chain does not end a payment", async () => {
  let isOther = true;
  const { payouts, sent, blocks } = await afterDrop(({ method, params }) => {
    if (isOther && method === "status") return { node_info: { network: "other-1" }, sync_info: {} };
    return isOther && params.path?.endsWith("Account") ? atSequence(1, 9_000) : undefined;
  });
  blocks.push(sent[0] ?? "");
  await expect(payouts.pay("a", payment)).rejects.toMatchObject({
    name: "OutcomeUnknown",
    message: expect.stringContaining("runs other-1"),
  });
  isOther = false;
  expect(await payouts.pay("a", payment)).toMatchObject({ height: 2 });
});

test("a version with a higher fee is recognized after a crash", async () => {
  const { mars, sender, sent } = await congested(1);
  const store = newStore();
  const forgetful = new Payouts(mars, sender, failingAt("ending", store));
  const paid = await forgetful.pay("a", payment, { onOutbid: ({ accept }) => accept() });
  expect(await new Payouts(mars, await Sender.of(mars, wallet), store).pay("a", payment)).toEqual(paid);
  expect([...new Set(sent)].map(feeOf)).toEqual([4_901, 49_001]);
});

test("nothing is broadcast with a store that fails, forgets or overwrites", async () => {
  const { mars, sender, sent } = await chain(includes(accepted));
  const texts = new Map<string, string>();
  const unflushed = newStore();
  const stores: [PayoutStore, string][] = [
    [failingAt("owner", newStore()), "cannot add owner-"],
    [failingAt("attempt", newStore()), "cannot add attempt-"],
    [{ ...newStore(), get: () => Promise.reject(new Error("offline")) }, "Error: offline"],
    [{ ...newStore(), get: async () => null }, "which it has just added"],
    [
      { get: async (name) => texts.get(name), add: async (name, text) => texts.set(name, text) },
      "keep the first",
    ],
    // It shows a text that it could not make durable.
    [
      {
        ...unflushed,
        add: (...entry) => unflushed.add(...entry).then(() => failingAt("attempt", unflushed).add(...entry)),
      },
      "disk full",
    ],
  ];
  for (const [store, cause] of stores) {
    await expect(new Payouts(mars, sender, store).pay("a", payment)).rejects.toMatchObject({
      name: "StoreFailed",
      message: expect.stringContaining(cause),
    });
  }
  expect(sent).toEqual([]);
});

const received = (receiver: string) => ({
  type: "coin_received",
  attributes: Object.entries({ receiver, amount: "5umars,7uusdc" }).map(([key, value]) => ({ key, value })),
});

/** A node whose blocks each pay `to` twice: by a transaction, and by the chain itself. */
function scanned(override: (request: Request) => unknown = () => undefined): Scanner {
  const results: Record<string, unknown> = {
    status: { node_info: {}, sync_info: { latest_block_height: "3" } },
    block: { block: { header: { chain_id: file.chain_id }, data: { txs: [btoa("\n\x04\x12\x0242")] } } },
    block_results: {
      txs_results: [{ code: 0, events: [received(to)] }],
      finalize_block_events: [received(to)],
    },
  };
  serve(node((request) => override(request) ?? results[request.method]));
  return new Scanner(new Mars(file), [to], { assets: ["USDC"] });
}

test("a relayer's memo names no customer, and the chain's own payments count", async () => {
  const events = [received(to), { type: "recv_packet", attributes: [] }];
  const scanner = scanned(({ method, params }) =>
    method === "block_results" && params.height === "2" ? { txs_results: [{ code: 0, events }] } : undefined,
  );
  expect(await scanner.changesIn(1)).toMatchObject([
    { address: to, amount: 7n, memo: "42" },
    { id: "block-1", amount: 7n, memo: "" },
  ]);
  expect(await scanner.changesIn(2)).toMatchObject([{ amount: 7n, memo: "" }]);
});

test("a transaction that is listed twice counts once", async () => {
  const txs_results = [
    { code: 0, events: [received(to)] },
    { code: 32, events: [] },
  ];
  const block = { header: { chain_id: file.chain_id }, data: { txs: ["", ""] } };
  const scanner = scanned(({ method }) => (method === "block" ? { block } : { txs_results }));
  expect(await scanner.changesIn(1)).toMatchObject([{ amount: 7n }]);
});

test.each([
  ["block", new Error("lowest height is 3"), "lowest height is 3"],
  ["block_results", { txs_results: null }, "lacks the results of block 2"],
  ["block", { block: { header: { chain_id: "other-1" } } }, "runs other-1, not mars-test-1"],
])("the scanner tries again, but never skips a block: %s %#", async (broken, answer, cause) => {
  let failures = 3;
  const scanner = scanned(({ method, params }) =>
    method === broken && (params.height === "2" || failures-- > 0) ? answer : undefined,
  );
  const blocks = scanner.blocks({ after: 0 });
  expect((await blocks.next()).value).toMatchObject({ height: 1 });
  await expect(blocks.next()).rejects.toThrow(cause);
});

test("the scanner waits for new blocks until its signal, and refuses a mistyped address or start", async () => {
  let newest = 0;
  const scanner = scanned(({ method }) =>
    method === "status"
      ? { node_info: {}, sync_info: { latest_block_height: Math.min(++newest, 7) } }
      : undefined,
  );
  const heights = [];
  for await (const { height } of scanner.blocks({ after: 4, ...patience() })) heights.push(height);
  expect(heights).toEqual([5, 6, 7]);
  expect(() => scanner.watch(`${to.slice(0, -2)}qq`)).toThrow("is not an address on mars-test-1");
  await expect(scanner.blocks({ after: "4" as never }).next()).rejects.toThrow('after is "4", but must be');
});
