import { expect, test } from "vitest";
import { network } from "../../test/network";
import { connectToContracts } from "../../test/node";
import { inspection } from "../../test/oracle";
import { lendingOffer } from "./lending-offer";

const YEAR = 365 * 86_400;
const market = (date: number, notes: number, cash: number, lend_rate: string) => ({
  date,
  notes: `${notes}000000`,
  cash: `${cash}000000`,
  issued: `${notes}000000`,
  debt: `${notes}000000`,
  lost: "0",
  lend_rate,
  terms: { floor: 200, slope: 1_500, fee: 500, least: 250 },
});
const large = market(YEAR, 200_000, 300_000, "760");
const small = market(YEAR + 1, 1_800, 200, "1473");
const tiny = market(YEAR + 2, 180, 20, "1473");

/** Each maturity has one loan, against 5 BTC. */
function offer(dates: (typeof large & { closed?: object })[], price = "60000") {
  const chain = connectToContracts({
    dates: () => ({ dates, can_open: [] }),
    loans: ({ date }: { date: number }) => ({
      loans: dates
        .filter((each) => each.date === date)
        .map(({ debt }) => ({ asset: network.asset("BTC").id, loan: { collateral: "500000000", debt } })),
    }),
    inspect: () => inspection(price),
    feeds: () => ({}),
  });
  return lendingOffer(chain, network, 1_000_000_000n, 0);
}

test("the rate is for the amount, in the maturity with the most to lend", async () => {
  // The pool's discount of 7.58% is 8.2% of what the lender pays.
  expect(await offer([tiny, small, large])).toEqual({ date: large.date, rate: 820n });
  // Its first USDM would earn 17.27%.
  expect(await offer([small])).toEqual({ date: small.date, rate: 1_179n });
  expect(await offer([tiny, { ...large, date: 0 }, { ...large, closed: { code: "paused" } }])).toBeNull();
});

test("a maturity whose loans are under water is skipped", async () => {
  expect(await offer([small, large], "41000")).toMatchObject({ date: large.date });
  expect(await offer([small, large], "40999")).toMatchObject({ date: small.date });
  expect(await offer([large], "40999")).toBeNull();
});
