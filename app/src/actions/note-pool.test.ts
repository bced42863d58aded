import type { CollateralEntry, DateResponse } from "mars-sdk/schema/fixed-income";
import { expect, test } from "vitest";
import { borrowApr, borrowable, earlySaving, lendApr, lendable, providerApr } from "./note-pool";

/** It matures in a year, and is 40% lent out, at 8%. */
const market = {
  date: 365 * 86_400,
  cash: "60000",
  notes: "40000",
  room: "55000",
  lend_rate: "760",
  issued: "40000",
  lost: "0",
  terms: { floor: 200, slope: 1_500, fee: 500, min_debt: "100" },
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
  expect([most("59900"), most("59901")]).toEqual([92n, 0n]);
});

test("a discount on the face value is less than the interest on what is paid out", () => {
  // 8.4 on 91.6 for a year, and 4.2 on 95.8 for half of one.
  expect([365, 182.5, 1].map((days) => borrowApr("840", days * 86_400))).toEqual([917n, 876n, 840n]);
});

test("a lender earns less with a larger amount, and after bad debt", () => {
  // All notes cost 40,000 less the 1,900 above.
  expect(lendable(market, 0)).toBe(38_100n);
  // 7.6 on 92.4, and 1,900 on 38,100.
  expect([lendApr(market, 0), lendApr(market, 0, 38_100n)]).toEqual([822n, 498n]);
  // 7.5 on 92.4.
  expect(lendApr({ ...market, lost: "40" }, 0)).toBe(811n);
});

test("providers earn a lender's interest on the lent-out part", () => {
  // 7.6% of 40,000, on 60,000 and 36,960.
  expect(providerApr(market, 0)).toBe(313n);
  expect(providerApr({ ...market, cash: "0", notes: "0" }, 0)).toBe(0n);
});
