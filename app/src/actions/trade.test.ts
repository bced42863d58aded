import type { TradeQuote } from "mars-sdk";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { outcomeOf, throughPools } from "./trade";

const pays = { asset: network.asset("BTC"), amount: 1_000_000n };
const gets = [{ asset: network.asset("USDM"), amount: 300_000_000n }];
const quote: TradeQuote = {
  way: "swap",
  pays,
  gets,
  maxPaid: pays,
  minReceived: gets,
  route: [],
  calls: [],
  paysValue: 600_000_000n,
  getsValue: 300_000_000n,
  unpriced: [],
  distance: 5_000n,
  impact: 0n,
  otherAssets: false,
};
const outcome = (change: Partial<TradeQuote>) => outcomeOf(network, { ...quote, ...change }, "pay");

test("the quote's own values decide whether a loss needs consent", () => {
  expect(outcome({}).warning).toMatchObject({ severe: true, loss: 5_000n });
  expect(outcome({ paysValue: 301_000_000n }).warning).toBeUndefined();
});

test("the price impact is not counted twice", () => {
  expect([4_000n, 6_000n].map((impact) => outcome({ impact }).warning?.loss)).toEqual([5_000n, 6_000n]);
});

test("an asset without a price is called neither a loss nor a fee", () => {
  const { warning, facts } = outcome({ way: "exit", unpriced: [network.asset("USDC")] });
  expect(warning?.text).toMatch(/^The oracle has no price for USDC.* is worth \$300\.00\.$/);
  expect(facts.map(({ name }) => name)).not.toContain("Fees and spread");
});

test("a payment gets the whole tolerance, even if its swap barely beats the treasury", () => {
  const quotes = { best: quote, quotes: [{ ...quote, lead: 0n }], unavailable: [] };
  expect(throughPools(quotes, { side: "get", tolerance: 50n }).quote?.maxPaid.amount).toBe(1_005_000n);
});
