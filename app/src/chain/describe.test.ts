import { attributesOf as attributes } from "mars-sdk";
import { expect, test } from "vitest";

import protocol from "../../../schema/protocol.json";
import { network } from "../test/network";
import { describe } from "./describe";

const event = (name: string, said: Record<string, string>) => ({
  type: `wasm-${name}`,
  attributes: Object.entries({ _contract_address: "mars1treasury", ...said }).map(([key, value]) => ({
    key,
    value,
  })),
});

const plain = (type: string, said: Record<string, string>) => ({ ...event("", said), type });

test("a mint and a swap as sentences", () => {
  const mint = event("mars_mint", {
    sender: "mars1me",
    asset: "native:uusdc",
    amount: "100000000",
    usdm: "100000000",
  });
  expect(describe(network, [mint], "mars1me")).toEqual(["You minted 100 USDM for 100 USDC"]);
  const swap = event("mars_swap", {
    sender: "mars1treasury",
    offer: "cw20:mars1usdm",
    offered: "1",
    ask: "native:sats",
    received: "250",
  });
  expect(describe(network, [swap])).toEqual([
    "The treasury contract swapped 0.000001 USDM for 0.0000025 BTC",
  ]);
});

test("a borrower reads of their own liquidation or foreclosure, and others of the liquidator", () => {
  const loan = { borrower: "mars1me", sender: "mars1carol", asset: "native:sats", taken: "50000000" };
  const events = ["20000000000", "0"].map((usdm) => event("mars_liquidated", { ...loan, usdm }));
  expect(describe(network, events, "mars1me")).toEqual([
    "Your loan was liquidated: 0.5 BTC of your collateral repaid 20,000 USDM",
    "Your loan was foreclosed: 0.5 BTC of your collateral went to the lenders",
  ]);
  expect(describe(network, events)).toEqual([
    "…carol liquidated 20,000 USDM of debt for 0.5 BTC",
    "…carol foreclosed on 0.5 BTC of collateral",
  ]);
});

test("a gift to the treasury names its asset", () => {
  const gift = event("mars_surplus_funded", { sender: "mars1me", asset: "native:uusdc", amount: "5000000" });
  expect(describe(network, [gift], "mars1me")).toEqual(["You gave 5 USDC to the treasury as surplus"]);
});

test("an exit lists the amount of each asset", () => {
  const paid = "995000000 native:uusdc,421253 native:sats";
  const told = describe(network, [
    event("mars_basket_claimed", { owner: "mars1me", usdm: "1000000000", paid }),
  ]);
  expect(told).toEqual(["…rs1me cashed out 1,000 USDM for 995 USDC and 0.00421253 BTC"]);
});

test("plain transfers are told where nothing else happened", () => {
  const token = {
    _contract_address: "mars1usdm",
    action: "transfer",
    from: "mars1other",
    to: "mars1me",
    amount: "5000000",
  };
  expect(describe(network, [plain("wasm", token)], "mars1me")).toEqual(["…other sent 5 USDM to you"]);
  const fee = plain("transfer", { sender: "mars1me", recipient: "mars1fees", amount: "900umars" });
  const coins = plain("transfer", {
    ...attributes(fee),
    amount: "1000000umars,2000000uusdc",
    msg_index: "0",
  });
  expect(describe(network, [fee, coins], "mars1me")).toEqual(["You sent 1 MARS and 2 USDC to …1fees"]);
  const vote = event("mars_queue", { proposal: "3" });
  expect(describe(network, [plain("wasm", token), vote])).toEqual(["Proposal 3 was queued"]);
});

test("every event of the protocol has a sentence", () => {
  for (const [name, { attributes }] of Object.entries(protocol.events)) {
    const said = Object.fromEntries(attributes.map((attribute) => [attribute.name, "1"]));
    for (const sentence of describe(network, [event(name, said)])) {
      expect(sentence, name).toMatch(/^[A-Z…\d]/);
      expect(sentence, name).not.toMatch(/undefined|mars_|\.$/);
    }
  }
});

test("a stranger's contract cannot tell of a payment", () => {
  expect(
    describe(network, [event("mars_payment", { _contract_address: "mars1stranger", usdm: "5" })]),
  ).toEqual([]);
});

test("verbs agree with the reader", () => {
  const loan = event("mars_borrowed", { borrower: "mars1me", usdm: "1", debt: "2", date: "0" });
  expect(describe(network, [loan], "mars1me")[0]).toContain("and owe 0");
  expect(describe(network, [loan])[0]).toContain("and owes 0");
});

const payment = (said: Record<string, string>): string | undefined =>
  describe(network, [event("mars_payment", { usdm: "4500000", merchant: "1", ...said })], "mars1me")[0];

test("an invoice is named without the mark of its details", () => {
  expect(payment({ payer: "mars1me", invoice: "a._d1._d" })).toBe(
    "You paid 4.5 USDM for invoice a._d1 of shop no. 1",
  );
});

test("the gateway pays for the owner of the order", () => {
  expect(payment({ payer: "mars1gateway", refund_to: "mars1me" })).toMatch(/^You paid/);
  expect(payment({ payer: "mars1carol", refund_to: "mars1me" })).toMatch(/^…carol paid/);
});

const ME = "mars1me";
const usdm = (from: string, to: string, amount: string, token = "mars1usdm") =>
  plain("wasm", { _contract_address: token, action: "transfer", from, to, amount });
const coins = (sender: string, recipient: string, amount: string) =>
  plain("transfer", { sender, recipient, amount, msg_index: "0" });
const from = (contract: string, name: string, said: Record<string, string>) =>
  event(name, { _contract_address: `mars1${contract}`, ...said });
const pool = { sender: ME, pool: "2" };

test.each([
  [
    "You added liquidity to pool 2: 777 USDM and 777 USDC",
    [
      from("swap", "mars_liquidity_added", { ...pool, amounts: "777000000,777000000" }),
      usdm(ME, "mars1swap", "777000000"),
      coins(ME, "mars1swap", "777000000uusdc"),
    ],
  ],
  [
    "You removed liquidity from pool 2: 0.05 BTC",
    [
      usdm(ME, "mars1swap", "5000000"),
      from("swap", "mars_liquidity_removed", { ...pool, amounts: "0,5000000" }),
      coins("mars1swap", ME, "5000000sats"),
    ],
  ],
  [
    "You added liquidity to pool 2: 1,234 base units",
    [
      from("swap", "mars_liquidity_added", { ...pool, amounts: "1234,0" }),
      usdm(ME, "mars1swap", "1234", "mars1stranger"),
    ],
  ],
  ["You staked 1.5 LP tokens of pool 2", [event("mars_lp_staked", { staker: ME, pool: "2", lp: "1500000" })]],
  [
    "You unstaked 1.5 LP tokens of pool 2",
    [event("mars_lp_unstaked", { staker: ME, pool: "2", lp: "1500000" })],
  ],
  [
    "You deposited 9 USDC",
    [
      coins(ME, "mars1treasury", "9000000uusdc"),
      event("mars_raise_deposit", { account: ME, amount: "9000000" }),
    ],
  ],
  [
    "You claimed a refund of 9 USDC",
    [
      event("mars_raise_claim", { account: ME, part: "refund", amount: "9000000" }),
      coins("mars1treasury", ME, "9000000uusdc"),
    ],
  ],
  [
    "You withdrew 3 USDM and 4 notes from a lending pool",
    [event("mars_term_withdrawn", { account: ME, usdm: "3000000", notes: "4000000" })],
  ],
  [
    "You bought membership token 7 for 5 USDM",
    [
      usdm(ME, "mars1treasury", "5000000"),
      event("mars_minted", { owner: ME, token_id: "7", drop: "3", price: "5000000" }),
    ],
  ],
  [
    "You sent 2 USDC to …there on another chain",
    [
      coins(ME, "mars1escrow", "2000000uusdc"),
      plain("ibc_transfer", { sender: ME, receiver: "noble1there", msg_index: "0" }),
    ],
  ],
  ["You staked 2 MARS with a validator", [plain("delegate", { delegator: ME, amount: "2000000umars" })]],
  [
    "You burned 2 USDM",
    [plain("wasm", { _contract_address: "mars1usdm", action: "burn", from: ME, amount: "2000000" })],
  ],
  [
    "A delegator staked assets (2 USDC)",
    [event("mars_venue_staked", { asset: "native:uusdc", amount: "2000000" })],
  ],
])("%s", (sentence, events) => {
  expect(describe(network, events, ME)).toEqual([sentence]);
});

test("a sentence without an amount is followed by its contract's transfers, each told once", () => {
  const events = [
    from("governance", "mars_execute", { sender: ME, proposal: "4" }),
    coins("mars1governance", "mars1carol", "8000000uusdc"),
    coins("mars1governance", "mars1treasury", "5000000uusdc"),
    event("mars_surplus_funded", { sender: "mars1governance", asset: "native:uusdc", amount: "5000000" }),
    usdm("mars1governance", ME, "1000000", "mars1stranger"),
  ];
  expect(describe(network, events, ME)).toEqual([
    "You executed proposal 4",
    "The governance contract gave 5 USDC to the treasury as surplus",
    "The governance contract sent 8 USDC to …carol",
  ]);
});

test("an item is named once its drop is known", () => {
  const minted = event("mars_minted", { owner: ME, token_id: "7", drop: "3", number: "2", price: "0" });
  expect(describe(network, [minted], ME, { "drop 3": "Towel" })).toEqual(["You got \u2068Towel #2\u2069"]);
});

test("changing an item tells only the final boost", () => {
  const events = ["0", "200"].map((boost) => event("mars_worn", { account: ME, boost }));
  expect(describe(network, events, ME)).toEqual([expect.stringMatching(/^You now earn 2\s% more$/)]);
});
