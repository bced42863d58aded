import type { CollateralEntry, DateResponse } from "mars-sdk/schema/fixed-income";
import { expect, test } from "vitest";
import { borrowable, earlySaving, providerRate } from "./note-pool";

/** It matures in a year, and is 40% lent out, at 8%. */
const market = {
  date: 365 * 86_400,
  cash: "60000",
  notes: "40000",
  room: "55000",
  terms: { floor: 200, slope: 1_500, fee: 500 },
} as DateResponse;

test("repaying early saves the average rate on the notes that the pool has, less the fee", () => {
  // From 8% down to 2%: 5% of 40,000, less a twentieth.
  expect(earlySaving(market, 40_000n, 0)).toBe(1_900n);
  expect(earlySaving(market, 90_000n, 0)).toBe(1_900n);
  expect(earlySaving(market, 40_000n, market.date + 1)).toBe(0n);
});

test("a loan stays within the cap of its collateral, with its interest", () => {
  const most = (debt: string, open = true) =>
    borrowable(market, [{ cap: "60000", debt, open } as CollateralEntry], 0);
  // From 8% up to 11%: 9.5% of 20,000, plus a twentieth.
  expect([most("40000"), most("70000"), most("0", false)]).toEqual([18_005n, 0n, 0n]);
});

test("providers earn on the lent-out part, which a deposit dilutes", () => {
  expect([providerRate(market), providerRate(market, 100_000n)]).toEqual([320n, 100n]);
  expect(providerRate({ ...market, cash: "0", notes: "0" })).toBe(0n);
});
