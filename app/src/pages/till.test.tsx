import { afterEach, expect, test, vi } from "vitest";

import { PricingFields } from "../features/payments/pricing";
import { textOf } from "../test/render";
import Till from "./till";

const YOU = "mars1you";
const KEY = "11".repeat(32);

function tillText(stored: object | null, owner: string, payout: string, more = {}): string {
  const items: Record<string, string> = {
    "mars.till": JSON.stringify(stored),
    "mars.till-key": KEY,
    ...more,
  };
  vi.stubGlobal("localStorage", { getItem: (name: string) => items[name], setItem: () => undefined });
  const details = { name: "Mars Cafe", owner, payout, keys: [] };
  const merchant = { merchant: 1, details, payments: 0, paid: "0", refunded: "0" };
  const payments = { merchant, merchants: { merchants: [merchant] } };
  return textOf(<Till />, { answers: { payments }, now: 0, address: YOU });
}

afterEach(() => {
  vi.unstubAllGlobals();
});

test("a till of an earlier release goes on, and shows where the money goes", () => {
  const text = tillText({ merchant: 1, key: KEY }, YOU, "mars1cafe");
  expect(text).toContain("Amount in USDM");
  expect(text).toContain("Payments to shop 1 go to mars1cafe");
});

test("a till charges nothing after the payout address has changed", () => {
  const text = tillText({ merchant: 1, key: KEY, seen: { owner: YOU, payout: YOU } }, YOU, "mars1stranger");
  expect(text).toContain("Its payout address was mars1you , and is now mars1stranger");
  expect(text).not.toContain("Amount in USDM");
});

test("setup shows the payout address of your shops, and offers no other shop", () => {
  expect(tillText(null, YOU, "mars1stranger")).toContain(
    "go to mars1stranger . Continue only if you recognize",
  );
  expect(tillText(null, "mars1stranger", YOU)).not.toContain("Mars Cafe");
});

test("a till and its setup warn of a wallet that a backed-up one has replaced", () => {
  const begun = {
    [`mars.successor.${YOU}`]: JSON.stringify({ id: "new" }),
    "mars.passkey.new": JSON.stringify({ id: "new", tag: "AB12", accounts: [{ address: "mars1new" }] }),
  };
  const moved = { ...begun, "mars.backed-up.mars1new": '"checked"' };
  const warnings = (text: string) => text.split("sent to Wallet AB12 instead").length - 1;
  const till = { merchant: 1, key: KEY };
  expect(warnings(tillText(till, YOU, YOU, moved))).toBe(1);
  expect(warnings(tillText(till, YOU, YOU, begun))).toBe(0);
  expect(warnings(tillText(till, YOU, "mars1new", moved))).toBe(0);
  // For the existing shop, and for a new one.
  expect(warnings(tillText(null, YOU, YOU, moved))).toBe(2);
});

test("a till credits a rate source that requires it", () => {
  const shown = (source: string) => {
    const settings = { currency: "MXN", typed: "", time: 0, source: `https://${source}/` };
    const rate = { currency: "MXN", value: "17.1", source };
    return textOf(<PricingFields settings={settings} rate={rate} store={() => {}} />, {
      answers: {},
      now: 0,
    });
  };
  expect(shown("open.er-api.com")).toContain("Rates By Exchange Rate API");
  expect(shown("rates.example")).not.toContain("Rates By");
});
