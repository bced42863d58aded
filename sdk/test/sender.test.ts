import { decodeTxRaw, type OfflineDirectSigner } from "@cosmjs/proto-signing";
import { AuthInfo, TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { beforeEach, expect, test, vi } from "vitest";

import vectors from "../../tests/vectors/retries.json" with { type: "json" };
import { Mars } from "../src/index.js";
import {
  follow,
  OutcomeUnknown,
  type Pending,
  plan,
  type Raise,
  Sender,
  TransactionFailed,
  WouldFail,
} from "../src/signing/index.js";
import { fromBase64, fromHex, toBase64, toHex } from "../src/wire.js";
import { atSequence, chain, congested, draws, feeEvent, feeOf, includes, quote, wallet } from "./chain.js";
import { file } from "./network.js";
import { abci } from "./node.js";
import { message } from "./protobuf.js";

const payment = [{ to: "mars1you", coins: [{ denom: "umars", amount: "1" }] }];

beforeEach(() => draws());

test.each([undefined, new Error("tx already exists in cache"), { code: 32, codespace: "sdk" }])(
  "the response %o does not hide a success",
  async (response) => {
    const { sender, sent } = await chain(includes(response));
    const onUnclear = vi.fn();
    expect(await sender.send(payment, { onUnclear })).toMatchObject({ height: 2 });
    expect([sent.length, onUnclear.mock.calls.length]).toEqual([1, 1]);
  },
);

test("a dropped transaction is broadcast again, byte for byte, before the next is signed", async () => {
  const { sender, sent } = await chain(
    (tx, blocks, count) => (count === 1 || blocks.push(tx)) && { code: 0 },
  );
  draws(1, 2, 3);
  expect(await Promise.all([sender.send(payment), sender.send(payment)])).toMatchObject([
    { height: 2 },
    { height: 3 },
  ]);
  expect(sent.map((tx) => tx === sent[0])).toEqual([true, true, false]);
});

test("a transaction from another device is waited for", async () => {
  const onQueued = vi.fn();
  const { sender } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.endsWith("Simulate") && onQueued.mock.calls.length < 3
      ? abci("account sequence mismatch, expected 2, got 1")
      : undefined,
  );
  await sender.send(payment, { onQueued });
  expect(onQueued).toHaveBeenCalledTimes(3);
});

test.each(vectors.broadcasts)("$name", async ({ response, error, next_sequence, safe_to_retry }) => {
  const { sender, blocks } = await chain(() => {
    blocks.length = next_sequence;
    return response ?? new Error(error);
  });
  blocks.length = 7;
  await expect(sender.send(payment, { signal: AbortSignal.abort() })).rejects.toMatchObject(
    safe_to_retry ? { reason: "rejected" } : { name: "OutcomeUnknown" },
  );
});

test("a low balance is not reported as a fault of the node", async () => {
  const { sender } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.endsWith("Simulate")
      ? abci("failed to execute message; message index: 0: insufficient funds")
      : undefined,
  );
  await expect(sender.send(payment)).rejects.toThrow(WouldFail);
});

test("a memo that is too long is not reported as a fault of the node", async () => {
  const { sender } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.endsWith("Simulate") ? abci("received 300 characters: memo too large") : undefined,
  );
  await expect(sender.send(payment)).rejects.toThrow(WouldFail);
});

test.each([
  ["mars1treasury", "is the treasury contract, which credits nobody"],
  [`mars1${"p".repeat(58)}`, "is a token's contract"],
])("a payment to %s is signed only as a gift", async (to, reason) => {
  const { sender, sent } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.includes("cosmwasm") ? abci(message([1, '{"symbol":"LP"}'])) : undefined,
  );
  const lost = { to, coins: [{ denom: "umars", amount: "1" }] };
  await expect(sender.send([...payment, lost])).rejects.toThrow(reason);
  await expect(sender.send([{ ...lost, gift: true }, lost])).rejects.toThrow(reason);
  expect(sent).toEqual([]);
  await sender.send([lost], { gift: true });
  await sender.send([{ ...lost, gift: true }]);
  expect(sent).toHaveLength(2);
});

test("a transaction whose sequence another one took is certainly not sent", async () => {
  const { sender } = await chain(
    (tx, blocks) => blocks.push(btoa(atob(tx).replace("mars1you", "mars1her"))) && { code: 0 },
  );
  await expect(sender.send(payment)).rejects.toMatchObject({ reason: "replaced" });
});

test("a failure in a block is reported as such", async () => {
  const { sender } = await chain(includes({ code: 0 }), ({ method }) =>
    method === "block_results"
      ? { txs_results: [{ code: 11, log: "out of gas", events: [feeEvent] }] }
      : undefined,
  );
  await expect(sender.send(payment)).rejects.toThrow(TransactionFailed);
});

test("without its block the outcome is unknown, and can be found out later", async () => {
  const patience = new AbortController();
  const { mars, sender } = await chain(includes({ code: 0 }), ({ method }) => {
    if (method !== "block" || patience.signal.aborted) return undefined;
    patience.abort();
    return new Error("height 2 is not available");
  });
  const error = await sender.send(payment, { signal: patience.signal }).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(OutcomeUnknown);
  expect(await follow(mars.rpc, JSON.parse(JSON.stringify(error.pending)))).toMatchObject({ height: 2 });
});

test("a signer has nine minutes, and what has expired is not broadcast", async () => {
  const { sender, sent } = await chain(includes({ code: 0 }));
  const taking = (minutes: number) => ({
    onPlanned: () => void vi.setSystemTime(Date.now() + minutes * 60_000),
  });
  await sender.send(payment, taking(9));
  await expect(sender.send(payment, taking(10))).rejects.toMatchObject({ reason: "expired" });
  expect(sent).toHaveLength(1);
});

test("a used sequence without a rival in a block proves nothing", async () => {
  const patience = new AbortController();
  const { sender } = await chain(
    (_, blocks) => blocks.push("unrelated") && { code: 0 },
    ({ method, params }) => {
      if (method === "block" && params.height === "3") patience.abort();
    },
  );
  await expect(sender.send(payment, { signal: patience.signal })).rejects.toThrow(OutcomeUnknown);
});

test("a proxy's second delivery, which can no longer pay its fee, does not hide a success", async () => {
  const { sender } = await chain(includes({ code: 5, codespace: "sdk", log: "insufficient funds" }));
  expect(await sender.send(payment)).toMatchObject({ height: 2 });
});

test("an old state under too high a height does not make the search skip the block", async () => {
  const patience = new AbortController();
  const old = message([1, message([1, "/cosmos.auth.v1beta1.BaseAccount"], [2, message([4, 1])])]);
  let looks = 0;
  const { sender } = await chain(includes({ code: 0 }), ({ method, params }) => {
    if (method === "tx" && ++looks > 10) patience.abort();
    return looks === 1 && params.path?.endsWith("Account") ? abci(old, 3) : undefined;
  });
  expect(await sender.send(payment, { signal: patience.signal })).toMatchObject({ height: 2 });
});

const gasOf = (tx: string) => Number(decodeTxRaw(fromBase64(tx)).authInfo.fee?.gasLimit);
const accept = (raise: Raise) => raise.accept();

test.each([0, 1])(
  "after a raise, the last stored version leads to version %i in its block",
  async (winner) => {
    const { mars, sender, sent } = await congested(winner);
    const stored: Pending[] = [];
    const { hash } = await sender.send(payment, {
      onOutbid: accept,
      onSigned: (each) => void stored.push(each),
    });
    expect(sent.map(feeOf)).toEqual([4_900, 49_000]);
    expect(stored.map(({ sequence }) => sequence)).toEqual([1, 1]);
    expect(hash).toBe(stored[winner]?.hash);
    for (const pending of stored.slice(winner))
      expect(await follow(mars.rpc, pending)).toMatchObject({
        hash,
        fee: [{ denom: "umars", amount: ["4900", "49000"][winner] }],
      });
  },
);

test("an equal payment of another program with the same key is not reported as a success", async () => {
  const { mars, sender } = await congested(1);
  const other = await Sender.of(mars, wallet);
  let hash: string | undefined;
  const outcome = sender.send(payment, {
    onOutbid: async () => {
      await other.send(payment, {
        onSigned: (pending) => {
          hash = pending.hash;
        },
      });
    },
  });
  const error = await outcome.catch((thrown) => thrown);
  expect(error).toMatchObject({ name: "OutcomeUnknown", lookalike: hash });
});

test("a version with another timeout is a lookalike too, and no reason to pay again", async () => {
  const { mars, sender, sent } = await congested(1);
  const outcome = sender.send(payment, {
    onOutbid: async () => {
      const raw = TxRaw.decode(fromBase64(sent[0] ?? ""));
      const bodyBytes = TxBody.encode({ ...TxBody.decode(raw.bodyBytes), timeoutHeight: 0n }).finish();
      await mars.rpc.call("broadcast_tx_sync", {
        tx: toBase64(TxRaw.encode({ ...raw, bodyBytes }).finish()),
      });
    },
  });
  await expect(outcome).rejects.toMatchObject({ name: "OutcomeUnknown", lookalike: expect.any(String) });
});

test("a balance that cannot pay the market's price offers the listed one", async () => {
  const { sender, sent } = await chain(includes({ code: 0 }), ({ params }) => {
    if (params.path?.endsWith("AllBalances"))
      return abci(message([1, message([1, "umars"], [2, "9000"])]), 1);
    return params.path?.startsWith("/feemarket") ? quote("0.4") : undefined;
  });
  await sender.send(payment);
  expect(sent.map(feeOf)).toEqual([2_940]);
});

test("a fee that a crowded mempool refuses doubles up to the limit, but only with consent", async () => {
  const crowded = { code: 13, codespace: "sdk", log: "the mempool is crowded: insufficient fee" };
  const { sender, sent } = await chain(
    (tx, blocks) => (feeOf(tx) < 300_000 ? crowded : blocks.push(tx) && { code: 0 }),
    ({ params }) => (params.path?.startsWith("/feemarket") ? quote("1") : undefined),
  );
  await expect(sender.send(payment)).rejects.toMatchObject({ reason: "rejected" });
  await sender.send(payment, { onOutbid: accept });
  expect([...new Set(sent.map(feeOf))]).toEqual([122_500, 245_000, 367_500]);
});

test("a fee is raised only with consent, which has no effect once the transaction is included", async () => {
  const { sender, sent } = await congested(1);
  const raises: Raise[] = [];
  await sender.send(payment, { onOutbid: (raise) => void raises.push(raise) });
  expect(raises.map(({ fee }) => fee.amount)).toEqual([49_000n]);
  await raises[0]?.accept();
  expect(sent.map(feeOf)).toEqual([4_900, 4_900]);
});

test("a replacement that fails behind the first version does not hide its success", async () => {
  const stored: Pending[] = [];
  const { sender } = await congested(0, ({ method, params }) =>
    method === "tx" && params.hash === toBase64(fromHex(stored[1]?.hash ?? ""))
      ? { height: "3", tx_result: { code: 5, codespace: "sdk", log: "insufficient funds", events: [] } }
      : undefined,
  );
  const { hash } = await sender.send(payment, {
    onOutbid: accept,
    onSigned: (each) => void stored.push(each),
  });
  expect(stored.map((each) => each.hash === hash)).toEqual([true, false]);
});

test("no raise is offered if the messages need its coins", async () => {
  const higherFee = toHex(new TextEncoder().encode("49000"));
  const { sender } = await congested(1, ({ params }) =>
    params.data?.includes(higherFee) ? abci("failed to execute message: insufficient funds") : undefined,
  );
  const onOutbid = vi.fn();
  await sender.send(payment, { onOutbid });
  expect(onOutbid).not.toHaveBeenCalled();
});

test("a replacement that the wallet gave the next sequence is never broadcast", async () => {
  const { sender, sent } = await congested(1);
  const renumbering: OfflineDirectSigner = {
    getAccounts: () => wallet.getAccounts(),
    signDirect(address, document) {
      const info = AuthInfo.decode(document.authInfoBytes);
      for (const signer of info.signerInfos) signer.sequence++;
      return wallet.signDirect(address, { ...document, authInfoBytes: AuthInfo.encode(info).finish() });
    },
  };
  const failed = vi.fn();
  await sender.send(payment, {
    onOutbid(raise) {
      sender.signer = renumbering;
      return raise.accept().catch(failed);
    },
  });
  expect(String(failed.mock.calls[0])).toContain("changed more than the fee");
  expect(sent.map(feeOf)).toEqual([4_900, 4_900]);
});

test("the first signature keeps to the gas price that was shown", async () => {
  let price = "0.04";
  const { mars, sender, sent } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.startsWith("/feemarket") ? quote(price) : undefined,
  );
  const shown = await plan(mars, sender.address, payment);
  for (price of ["0.4", "0.032"]) await sender.send(payment, { maxGasPrices: shown.gasPrices });
  expect([Number(shown.fee.amount), ...sent.map(feeOf)]).toEqual([4_900, 4_900, 3_920]);
});

test("of two senders that sign an equal payment at once, only the one in the block reports success", async () => {
  const { mars, sender, sent } = await chain((_, blocks, count) => {
    if (count === 2) blocks.push(sent[0] ?? "");
    return { code: 0 };
  });
  const senders = [sender, await Sender.of(mars, wallet)];
  draws(1, 2);
  const outcomes = await Promise.allSettled(senders.map((each) => each.send(payment)));
  const paid = outcomes.flatMap((each) => (each.status === "fulfilled" ? each.value.hash : []));
  const lost = outcomes.flatMap((each) => (each.status === "rejected" ? each.reason : []));
  expect(paid).toHaveLength(1);
  expect(lost).toMatchObject([{ name: "OutcomeUnknown", lookalike: paid[0] }]);
});

test("the fee covers the random gas, which a replacement keeps", async () => {
  const { sender, sent } = await congested(1);
  draws(29_999, 1, 2);
  await sender.send(payment, { onOutbid: accept });
  expect(sent.map((tx) => [gasOf(tx), feeOf(tx)])).toEqual([
    [107_999, 5_400],
    [107_999, 54_000],
  ]);
});

test("the fee that was shown is signed, even if the balance covers nothing more", async () => {
  const { mars, sender, sent } = await chain(includes({ code: 0 }));
  draws(2_000, 9_000, 9_000);
  const { fee, extraGas } = await plan(mars, sender.address, payment);
  const rest = [{ to: "mars1you", coins: [{ denom: "umars", amount: `${1_000_000n - fee.amount}` }] }];
  await expect(sender.send(rest)).rejects.toMatchObject({ reason: "no fee" });
  await sender.send(rest, { extraGas });
  expect([Number(fee.amount), ...sent.map(feeOf)]).toEqual([3_000, 3_000]);
});

test.each([-1, 0.5, 10_000, Number.NaN])("an extraGas of %d is refused", async (extraGas) => {
  await expect(plan(new Mars(file), "mars1me", payment, { extraGas })).rejects.toThrow(
    `extraGas is ${extraGas}, but must be a whole number from 0 to 9999.`,
  );
});

test("a plan reads balances from the account's block, even if another has come", async () => {
  const { mars, sender } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.endsWith("/AllBalances") && params.height !== "1" ? abci(message(), 2) : undefined,
  );
  expect(await plan(mars, sender.address, payment)).toMatchObject({ height: 1, fee: { denom: "umars" } });
});

test("a listed gas price in the wrong unit is refused", async () => {
  const mars = new Mars({ ...file, fees: { fee_tokens: [{ denom: "umars", average_gas_price: 30_000 }] } });
  await expect(plan(mars, "mars1me", payment)).rejects.toThrow("umars is 30000, and the limit is 5000");
});

const [expired, unknown] = [{ name: "NotSent", reason: "expired" }, { name: "OutcomeUnknown" }];

test.each([
  ["can still be included", atSequence(1, 1_000), atSequence(1, 1_000), unknown],
  ["has expired", atSequence(1, 1_002), atSequence(1, 1_002), expired],
  ["expired before its sequence was used", atSequence(2, 9_000), atSequence(1, 1_001), expired],
  ["only seems expired in an old state", atSequence(1, 1_002), atSequence(2, 1_002), unknown],
  ["only seems expired to a node that lags", atSequence(1, 1_002), abci("height in the future"), unknown],
])("a transaction that %s", async (_, newest, pinned, outcome) => {
  const { sender, sent } = await chain(
    () => ({ code: 0 }),
    ({ params }): unknown => {
      if (sent.length === 0 || !params.path?.endsWith("Account")) return undefined;
      return params.height ? pinned : newest;
    },
  );
  await expect(sender.send(payment, { signal: AbortSignal.abort() })).rejects.toMatchObject(outcome);
});

test.each(vectors.listings)("$name", async ({ listings: rows, resent = 0, discards_results, outcome }) => {
  const listings = (rows as [number, string, number, boolean][]).map(([height, name, code, paid]) => {
    const log = code === 11 ? "no block gas left" : `reason ${code}`;
    return { height, name, paid, tx_result: { code, codespace: "sdk", log, events: paid ? [feeEvent] : [] } };
  });
  const signed = ({ name }: { name: string }): string => {
    const raw = TxRaw.decode(fromBase64(sent[0] ?? ""));
    const change = { other: { memo: "food" }, alike: { timeoutHeight: 9_000n } }[name];
    const bodyBytes = TxBody.encode({ ...TxBody.decode(raw.bodyBytes), ...change }).finish();
    return toBase64(TxRaw.encode({ ...raw, bodyBytes }).finish());
  };
  const patience = new AbortController();
  let looks = 0;
  const { sender, sent } = await chain(
    (_tx, _blocks, count) => ({ code: count === 1 ? 0 : resent, codespace: "sdk" }),
    ({ method, params }): unknown => {
      if (sent.length === 0) return undefined;
      const height = Number(params.height) || Math.max(...listings.map((each) => each.height));
      const block = listings.filter((each) => each.height === height);
      if (method === "tx" && ++looks === 2) patience.abort();
      if (method === "tx") return listings.filter(({ name }) => name === "own").at(-1);
      if (method === "block") return { block: { data: { txs: block.map(signed) } } };
      if (method === "block_results")
        return discards_results
          ? new Error("not persisting")
          : { txs_results: block.map((each) => each.tx_result) };
      const isUsed = listings.some((each) => each.paid && each.height <= height);
      return params.path?.endsWith("Account") ? atSequence(isUsed ? 2 : 1, height) : undefined;
    },
  );
  const found = await sender.send(payment, { signal: patience.signal }).then(
    ({ height }) => `succeeded in ${height}`,
    (error) => {
      if (error instanceof OutcomeUnknown) return error.lookalike ? "lookalike" : "unknown";
      return error instanceof TransactionFailed ? `failed: ${error.message}` : error.reason;
    },
  );
  expect(found).toBe(outcome);
});

test.each(["dropped", "listed"])(
  "a transaction that is %s for its fee can succeed after a top-up",
  async (how) => {
    const patience = new AbortController();
    const refusal = { code: 5, codespace: "sdk", log: "insufficient funds", events: [] };
    const { mars, sender, sent, blocks } = await chain(
      (_tx, _blocks, count) => {
        if (count > 1) patience.abort();
        return count > 1 ? refusal : { code: 0 };
      },
      ({ method, params }): unknown => {
        if (method === "tx" && how === "listed") return { height: "1", tx_result: refusal };
        const isDrained = sent.length > 0 && params.height !== "1" && params.path?.endsWith("AllBalances");
        return isDrained ? abci(message(), 2) : undefined;
      },
    );
    const error = await sender.send(payment, { signal: patience.signal }).catch((error) => error);
    expect(error).toBeInstanceOf(OutcomeUnknown);
    expect(error.message).toContain("(insufficient funds). It stays valid until block 1001.");
    blocks.push(error.pending.tx);
    expect(await follow(mars.rpc, error.pending)).toMatchObject({ height: 2 });
  },
);

test("a node that cannot simulate is told its setting", async () => {
  const { sender } = await chain(includes({ code: 0 }), ({ params }) =>
    params.path?.endsWith("Simulate") ? abci("unknown query path: unknown request") : undefined,
  );
  await expect(sender.send(payment)).rejects.toThrow("grpc.enable");
});

test.each([
  [1_001, { height: 1_001 }],
  [1_002, expired],
])("without old states, the search ends at the last valid block: %i", async (height, outcome) => {
  const { sender } = await chain((tx, blocks, count) => {
    if (count === 1) blocks.push(...Array(height - 2).fill("unrelated"), tx);
    return { code: 0 };
  });
  expect(await sender.send(payment).catch((error) => error)).toMatchObject(outcome);
});

test.each([
  [{ timeout_height: "1500" }, 1_500n],
  [{}, 0n],
])("the timeout is the one that an Amino wallet signed: %o", async (own, expected) => {
  const { sender, sent } = await chain(includes({ code: 0 }));
  sender.signer = {
    getAccounts: () => wallet.getAccounts(),
    async signAmino(_, { timeout_height, ...document }) {
      expect(timeout_height).toBe("1001");
      return {
        signed: { ...document, ...own },
        signature: { pub_key: { type: "", value: "" }, signature: "AA==" },
      };
    },
  };
  await sender.send(payment);
  expect(sent.map((tx) => decodeTxRaw(fromBase64(tx)).body.timeoutHeight)).toEqual([expected]);
});

test("a replacement keeps the fee granter", async () => {
  const { sender, sent } = await congested(1);
  const feeGranter = `mars1${"p".repeat(38)}`;
  await sender.send(payment, { feeGranter, onOutbid: accept });
  expect(sent.map((tx) => decodeTxRaw(fromBase64(tx)).authInfo.fee?.granter)).toEqual([
    feeGranter,
    feeGranter,
  ]);
  await expect(sender.send(payment, { feeGranter: "" })).rejects.toThrow('granter "" is not an address');
});

test("without heights in queries, the blocks still show a payment that the index lacks", async () => {
  const { sender, blocks } = await chain(includes({ code: 0 }), ({ method, params }): unknown => {
    const sync_info = { latest_block_height: blocks.length, latest_block_time: new Date().toISOString() };
    if (method === "status") return { node_info: { network: file.chain_id }, sync_info };
    if (method === "block" && params.height === "0") return new Error("height must be greater than 0");
    if (params.path?.endsWith("AllBalances"))
      return abci(message([1, message([1, "umars"], [2, "9000"])]), 0);
    return params.path?.endsWith("Account") ? atSequence(blocks.length, 0, sender.address) : undefined;
  });
  const patience = new AbortController();
  setTimeout(() => patience.abort(), 60_000);
  expect(await sender.send(payment, { signal: patience.signal })).toMatchObject({ height: 2 });
});
