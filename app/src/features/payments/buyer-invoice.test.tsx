import { expect, test } from "vitest";
import { textOf } from "../../test/render";
import { BuyerInvoice } from "./buyer-invoice";

const invoice = { merchant: 1, id: "a", usdm: "5000000", expiry: 600 };
const signed = { chainId: "mars", contract: "mars1payments", invoice, signature: "00".repeat(64) };
const LONG = `mars1${"p".repeat(58)}`;
const FORM = "You pay";

/** `recipient` is what the chain says of a long address. */
function page(payout: string, recipient?: unknown): string {
  const shop = { merchant: 1, details: { owner: "mars1ada", payout, name: "Cafe", keys: [] } };
  return textOf(<BuyerInvoice signed={signed} />, {
    answers: { payments: { merchant: shop, invoice: {} } },
    loads: recipient ? { recipient } : {},
    address: "mars1bob",
    now: 0,
  });
}

test.each([
  ["This is a burn address.", `mars1${"q".repeat(38)}`, undefined],
  ["This account belongs to the chain itself.", "mars1xds4f0m87ajl3a6az6s2enhxrd0wta48dm9nxy", undefined],
  ["This is the address of the treasury contract.", "mars1treasury", undefined],
  ["This is the address of a token.", LONG, { loss: { kind: "token" } }],
  ["The node cannot be reached.", LONG, new Error("offline")],
])("an invoice cannot be paid: %s", (reason, payout, recipient) => {
  expect(page(payout, recipient)).toContain(reason);
  expect(page(payout, recipient)).not.toContain(FORM);
});

test("an invoice waits for the look-up of a long payout address", () => {
  expect(page(LONG)).toContain("asks for");
  expect(page(LONG)).not.toContain(FORM);
});

test.each([
  ["an account", "mars1ada", undefined],
  ["an interchain account", LONG, {}],
  ["an unknown contract", LONG, { loss: { kind: "unknown" } }],
])("a shop that pays out to %s is paid without a question", (_, payout, recipient) => {
  expect(page(payout, recipient)).toContain(FORM);
  expect(page(payout, recipient)).not.toContain("lost");
});
