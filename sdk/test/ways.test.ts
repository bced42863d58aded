import { expect, test } from "vitest";

import vectors from "../../tests/vectors/ways.json" with { type: "json" };
import { basketTerms, lossOf, MAX_LOSS, parseUnits } from "../src/index.js";
import { rank, valued } from "../src/trade/value.js";
import { network } from "./network.js";

const asset = (native: string) => network.assetOf({ native });
const amount = ([denom = "", units = ""]: string[]) => ({ asset: asset(denom), amount: BigInt(units) });

test.each(vectors.choices)("$name", ({ prices, stale, pays, wants, offers, ranked, takes, lead }) => {
  const known = Object.entries(prices).map(
    ([denom, [decimals, usd]]) =>
      [
        asset(denom).key,
        { decimals: Number(decimals), usd: parseUnits(`${usd}`, 18), stale: !!stale?.includes(denom) },
      ] as const,
  );
  const offered = offers.map(({ way, gets, impact }) => ({
    way,
    pays: amount(pays),
    gets: Object.entries(gets).map(amount),
    impact: BigInt(impact),
  }));
  const quotes = rank(new Map(known), asset(wants), offered);
  const figures = quotes.map(({ way, getsValue, distance }) => [
    way,
    getsValue?.toString(),
    Number(distance),
  ]);
  expect(JSON.stringify(figures)).toBe(JSON.stringify(ranked));
  expect(quotes[0]?.lead?.toString()).toBe(lead);
  const best = quotes.find((each) => !each.otherAssets);
  expect(best && lossOf(best) <= MAX_LOSS ? best.way : null).toBe(takes);
});

test.each(vectors.exit_minimums)("$name", ({ usdc, xms, tolerance, least, external_high, user_owned }) => {
  const paid = [
    { asset: network.asset("USDC").id, amount: usdc },
    { asset: network.asset("XMS").id, amount: xms },
  ];
  const receipt = { usdm: "0", paid, external_high, user_owned };
  const { min_out } = basketTerms(receipt, { tolerance: BigInt(tolerance), deadline: 1 }, network);
  expect(min_out.map((each) => each.least)).toEqual(least);
});

test("a valuation names the assets that it leaves out", () => {
  const prices = new Map([[asset("uusdc").key, { decimals: 6, usd: 10n ** 18n }]]);
  const gets = [amount(["uusdc", "60"]), amount(["uodd", "40"])];
  const quote = valued(prices, asset("uusdc"), { way: "exit", pays: amount(["uusdm", "100"]), gets });
  expect(quote).toMatchObject({ getsValue: 60n, unpriced: [asset("uodd")] });
});
