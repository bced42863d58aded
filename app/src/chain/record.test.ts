import { TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import type { Event } from "mars-sdk";
import { type Message, Network, pay } from "mars-sdk";
import { toBase64 } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { pack } from "../../../sdk/src/signing/encode";
import { formatAmount } from "../actions/preview";
import { network as plain } from "../test/network";
import { readTransaction } from "./record";

const ME = "mars1me";
const event = (type: string, said: Record<string, string>): Event => ({
  type,
  attributes: Object.entries(said).map(([key, value]) => ({ key, value })),
});
const emitted = (name: string, said: Record<string, string>) =>
  event(`wasm-mars_${name}`, { _contract_address: "mars1treasury", amount: "500000000", ...said });

const network = new Network({ ...plain.file, mars: { ...plain.file.mars, coins: { usdm: "uusdm" } } });

function recordOf(sender: string, did: Event[], messages: Message[] = [], code = 0) {
  const body = TxBody.fromPartial({ messages: pack(sender, messages), memo: "Rent" });
  const tx = toBase64(TxRaw.encode(TxRaw.fromPartial({ bodyBytes: TxBody.encode(body).finish() })).finish());
  const events = [event("tx", { fee: "900uusdm", acc_seq: `${sender}/1` }), ...did];
  return readTransaction(network, { hash: "", height: "1", tx, tx_result: { code, log: "", events } }, ME);
}

function read(sender: string, ...events: Event[]): string {
  const { concernsYou, actions } = recordOf(sender, events);
  return `${concernsYou ? "" : "Unlisted: "}${actions.join()}`;
}

test.each([
  emitted("basket_claimed", { owner: ME, usdm: "500000000" }),
  emitted("grant", { account: ME }),
  emitted("airdrop", { account: ME, campaign: "refund.example" }),
  emitted("minted", { owner: ME, token_id: "1" }),
])("$type speaks of you only if you signed it", (named) => {
  expect(read(ME, named)).toMatch(/^You /);
  expect(read("mars1other", named)).toMatch(/^Unlisted: …rs1me /);
  const dust = event("transfer", { sender: "mars1other", recipient: ME, amount: "1uusdc", msg_index: "0" });
  expect(read("mars1other", named, dust)).toBe("…other sent 0.000001 USDC to you");
});

test("a keeper's transaction tells only of your claim, and only the protocol can report it", () => {
  const claim = { owner: ME, paid: "2000000", burned: "1000000" };
  const settled = (change = {}) => emitted("claim_settled", { ...claim, ...change });
  expect(read("mars1keeper", settled({ owner: "mars1ana" }), settled())).toBe(
    "You got 2 XMS for 1 USDM from the queue",
  );
  expect(read("mars1keeper", settled({ _contract_address: "mars1fake" }))).toBe("Unlisted: ");
});

const sent = (from: string, amount: string, to = ME) =>
  event("wasm", { _contract_address: "mars1usdm", from, to, amount });
const PAYMENT = { merchant: "1", invoice: "refund.example", usdm: "2000000", net: "2000000" };

test("a story hides only the payments of its own contract", () => {
  const settled = emitted("claim_settled", { owner: ME, paid: "2000000", burned: "1000000" });
  const moves = [
    sent("mars1treasury", "1"),
    sent(ME, "9000000", "mars1other"),
    sent("mars1other", "3000000"),
  ];
  expect(read("mars1other", settled, ...moves)).toBe(
    "You got 2 XMS for 1 USDM from the queue,You sent 9 USDM to …other,…other sent 3 USDM to you",
  );
});

test("an order in your name is listed without its text, and you got only what reached you", () => {
  const order = (said: Record<string, string>) =>
    emitted("gateway_order", { owner: ME, recipient: ME, denom: "uusdc", ...said });
  const payment = emitted("payment", { ...PAYMENT, payer: "mars1gateway", refund_to: ME });
  const paid = "An order through the gateway paid 2 USDM to shop 1";
  const change = event("transfer", {
    sender: "mars1gateway",
    recipient: ME,
    amount: "1000000uusdc",
    msg_index: "0",
  });
  expect(read("mars1other", payment, order({ amount: "0" }))).toBe(paid);
  expect(read("mars1other", payment, order({ amount: "1000000" }), change)).toBe(
    `${paid},You got 1 USDC through the gateway`,
  );
  expect(read("mars1other", order({ recipient: "mars1outbox" }))).toBe(
    "An order through the gateway sent 500 USDC to another chain",
  );
  expect(read("mars1other", order({ denom: "refund.example" }))).toBe(
    "You got unlisted coins through the gateway",
  );
  expect(read("mars1other", order({ owner: "mars1ana", recipient: "mars1outbox" }))).toBe(
    "Unlisted: An order through the gateway sent 500 USDC to another chain",
  );
  expect(read("mars1other", order({ _contract_address: "mars1fake" }))).toBe("Unlisted: ");
});

test.each([
  ["refund", PAYMENT, "Shop 1 refunded 2 USDM"],
  ["payment", { ...PAYMENT, payer: "mars1other" }, "…other paid 2 USDM to shop 1"],
  ["vested", { account: ME }, "You received 2 XMS from vesting"],
  [
    "route_returned",
    { recipient: ME, unpaid: "1000000" },
    "You got an installment of 2 USDM from another chain, with 1 USDM to follow",
  ],
])("the event %s is told only if the protocol paid you its amount", (name, said, sentence) => {
  const by = (_contract_address: string) => emitted(name, { amount: "2000000", ...said, _contract_address });
  const from = "mars1treasury";
  expect(read("mars1other", by(from), sent(from, "2000000"))).toBe(sentence);
  expect(read("mars1other", by(from), sent(from, "2000000", "mars1ana"))).toMatch(/^Unlisted/);
  expect(read("mars1other", by(from), sent(from, "1"))).toBe(
    "The treasury contract sent 0.000001 USDM to you",
  );
  expect(read("mars1other", by("mars1fake"), sent("mars1fake", "2000000"))).toBe("…1fake sent 2 USDM to you");
});

test("an outbox's refund names what arrived, whatever its event claims", () => {
  const claim = emitted("outbox_withdrawn", { _contract_address: "mars1box", owner: ME, denom: "sats" });
  expect(read("mars1other", claim, sent("mars1box", "500000000"))).toBe(
    "You got back 500 USDM that had not reached another chain",
  );
});

test("a transfer of coins is told once, with every digit and its memo, and involves their token", () => {
  const topUp = emitted("to_coins", {
    _contract_address: "mars1usdm",
    owner: "mars1ana",
    recipient: "mars1ana",
  });
  const coins = event("transfer", {
    sender: "mars1ana",
    recipient: ME,
    amount: "12345678912uusdm",
    msg_index: "0",
  });
  const actions = ["…s1ana sent 12,345.678912 USDM to you"];
  expect(recordOf("mars1ana", [topUp, coins])).toMatchObject({ actions, others: [], memo: "Rent" });
  expect(recordOf("mars1ana", [coins])).toMatchObject({ contracts: ["usdm"], counterparty: "mars1ana" });
});

test("a harvest names its reward once, and what it pays now", () => {
  const harvest = [
    emitted("harvest", { staker: ME, amount: "19600000" }),
    emitted("grant", { account: ME, plan: "harvest", amount: "19600000" }),
    emitted("vested", { account: ME, amount: "1326706" }),
  ];
  expect(read(ME, ...harvest)).toBe(
    "You collected rewards of 19.6 XMS: 0.326706 XMS now, and 19.273294 XMS over time,You received 1 XMS from vesting",
  );
});

test("a failed transaction has its action, its amount and its fee, and changes nothing", () => {
  const swap = pay("mars1swap", { asset: network.asset("USDM"), amount: 5_000_001n }, { swap: {} });
  const { fee, ...record } = recordOf(ME, [], [swap], 5);
  expect(record).toMatchObject({
    outcome: "failed",
    actions: ["Swap 5.000001 USDM"],
    changes: [],
    called: "swap",
  });
  expect(fee.map(formatAmount)).toEqual(["0.0009 USDM"]);
  expect(recordOf(ME, [], [{ contract: "mars1swap", msg: { "call me": {} } }], 5).actions).toEqual([]);
});

test("a change of tills names them", () => {
  const changed = emitted("merchant", { merchant: "1", name: "Cafe", msg_index: "0" });
  const msg = { update_merchant: { merchant: 1, keys: [`02${"1".repeat(64)}`] } };
  expect(recordOf(ME, [changed], [{ contract: "mars1treasury", msg }]).actions).toEqual([
    "The tills of shop 1 are now: 1111-1111",
  ]);
});

test("a payment shows its payout, and a transfer beside it shows its own amount", () => {
  const [thief, victim, payments] = ["mars1thief", "mars1victim", network.address("payments")];
  const transfer = (from: string, to: string, amount: string, msg_index: string) =>
    event("wasm", { _contract_address: "mars1usdm", action: "transfer", from, to, amount, msg_index });
  const { actions, recipients } = recordOf(thief, [
    transfer(thief, payments, "2000000", "0"),
    emitted("payment", {
      ...PAYMENT,
      _contract_address: payments,
      amount: "",
      payer: thief,
      payout: thief,
      msg_index: "0",
    }),
    transfer(payments, thief, "2000000", "0"),
    transfer(thief, victim, "1", "1"),
  ]);
  expect(actions).toEqual([
    expect.stringMatching(/^…thief paid 2 USDM/),
    "…thief sent 0.000001 USDM to …ictim",
  ]);
  expect(recipients.map(({ address, got }) => `${address} ${got?.map(formatAmount)}`)).toEqual([
    "mars1thief 2 USDM",
    "mars1victim 0.000001 USDM",
  ]);
});

test("what an allowance takes back was not received", () => {
  const move = (action: string, from: string, to: string, amount: string) =>
    event("wasm", { _contract_address: "mars1usdm", action, from, to, amount, msg_index: "0" });
  const gotAfter = (taken: string) =>
    recordOf("mars1thief", [
      move("transfer", "mars1thief", "mars1victim", "500000000"),
      move("transfer_from", "mars1victim", "mars1thief", taken),
    ]).recipients.map(({ got }) => got?.map(formatAmount));
  expect(["499000000", "500000000", "600000000"].map(gotAfter)).toEqual([[["1 USDM"]], [[]], [[]]]);
});

test("a transfer to another chain hides none on this one", () => {
  const coins = (recipient: string, amount: string, msg_index: string) =>
    event("transfer", { sender: ME, recipient, amount, msg_index });
  const away = event("ibc_transfer", { sender: ME, receiver: "noble1there", msg_index: "0" });
  expect(read(ME, coins("mars1escrow", "1uusdc", "0"), away, coins("mars1other", "2000000uusdc", "1"))).toBe(
    "You sent 0.000001 USDC to …there on another chain,You sent 2 USDC to …other",
  );
});
