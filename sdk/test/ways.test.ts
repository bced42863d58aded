import { expect, test } from "vitest";

import vectors from "../../tests/vectors/ways.json" with { type: "json" };
import {
  appraiseAlone,
  basketTerms,
  chooseWay,
  lossLimit,
  type Policy,
  PoorPrice,
  type Refusal,
  smallerHelps,
  type TradeQuote,
  type Way,
} from "../src/index.js";
import { appraise } from "../src/trade/appraise.js";
import { withinLimit } from "../src/trade/fit.js";
import { rank, valued } from "../src/trade/value.js";
import { network } from "./network.js";
import { amount, asset, pricesOf } from "./vectors.js";

test.each(vectors.choices)("$name", (vector) => {
  const { pays, wants, offers, ranked, takes, lead, treasury, coverage = "10000", max_loss } = vector;
  const offered = offers.map(({ way, gets, impact, ...offer }) => ({
    way: way as Way,
    pays: amount(pays),
    gets: Object.entries(gets).map(amount),
    forfeits: Object.entries<string>(("forfeits" in offer && offer.forfeits) || {}).map(amount),
    impact: BigInt(impact),
  }));
  const quotes = appraise(
    { prices: pricesOf(vector), coverage: coverage === "unknown" ? coverage : BigInt(coverage) },
    asset(wants),
    offered,
  );
  const figures = quotes.map(({ way, getsValue, distance }) => [
    way,
    getsValue?.toString(),
    Number(distance),
  ]);
  expect(JSON.stringify(figures)).toBe(JSON.stringify(ranked));
  expect(quotes[0]?.lead?.toString()).toBe(lead);
  const unavailable = treasury ? [{ way: "mint" as const, refusal: { code: treasury } as Refusal }] : [];
  const maxLoss = max_loss === undefined ? undefined : BigInt(max_loss);
  const { quote, limit, passes } =
    chooseWay({ quotes, unavailable }, { purpose: "trade", maxLoss, way: vector.way as Way | undefined }) ??
    {};
  expect(passes ? quote?.way : null).toBe(takes);
  expect(quotes[0]?.warnings).toEqual(vector.warnings);
  expect(takes ? undefined : smallerHelps({ quotes, unavailable }, limit)).toBe(vector.smaller_helps);
});

test.each(vectors.limits)(
  "the limit of $name",
  ({ purpose, quote, forfeits, treasury, way, max_loss, limit }) => {
    const unavailable = treasury ? [{ way: "mint" as const, refusal: { code: treasury } as Refusal }] : [];
    const figures = {
      way: quote as Way,
      distance: 1_000n,
      forfeits: forfeits ? [amount(["c", forfeits])] : [],
    };
    const policy = { purpose, way, maxLoss: max_loss === undefined ? undefined : BigInt(max_loss) } as Policy;
    expect(lossLimit({ quotes: [], unavailable }, figures, policy)).toBe(BigInt(limit ?? 10_000));
  },
);

test.each(vectors.fits)("$name", (vector) => {
  const [[code, value, limit], tried] = [vector.refusal, amount(vector.pays)];
  expect(`${withinLimit(pricesOf(vector), tried.asset, tried, { code, value, limit } as Refusal)}`).toBe(
    vector.next,
  );
});

test("for an exact output, an exit's other assets count, and limit what a better swap may slip", () => {
  const prices = pricesOf({ prices: { usdm: [6, "1"], usdc: [6, "1"], btc: [8, "100"] } });
  const wanted = amount(["usdc", "290000"]);
  const exit = { way: "exit", pays: amount(["usdm", "317049"]), gets: [wanted, amount(["btc", "26363"])] };
  const bestAt = (cost: string) =>
    rank(
      prices,
      wanted.asset,
      [exit, { way: "swap", pays: amount(["usdm", cost]), gets: [wanted] }],
      "get",
    )[0];
  expect(bestAt("292629")?.way).toBe("exit");
  expect(bestAt("290600")).toMatchObject({ way: "swap", lead: 86n });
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

test("a paused fixed price keeps its warning, but is not called outdated", () => {
  const paused = { decimals: 6, usd: 10n ** 18n, stale: true, fixed: false };
  const prices = new Map([
    [asset("uusdc").key, { ...paused, fixed: true }],
    [asset("sats").key, paused],
  ]);
  const gets = [amount(["uusdc", "60"]), amount(["sats", "10"])];
  const quote = valued(prices, asset("uusdc"), {
    way: "exit",
    pays: amount(["usdm", "100"]),
    gets,
  }) as TradeQuote;
  expect(quote.stale).toContainEqual(asset("uusdc"));
  expect(new PoorPrice(quote, 0n).message).toMatch(/USDC is only assumed.*BTC is not current/);
});

test("a simulated exit is appraised alone", () => {
  const prices = pricesOf({
    prices: { usdm: [6, "1"], uusdc: [6, "1"], sats: [8, "100"] },
    status: { sats: "stale" },
  });
  const gets = [amount(["uusdc", "60"]), amount(["sats", "30"])];
  const exit = appraiseAlone({ prices }, { way: "exit", pays: amount(["usdm", "100"]), gets, impact: 0n });
  expect(exit).toMatchObject({ getsValue: 90n, distance: 1_000n, atRisk: 3_000n, stale: [asset("sats")] });
  expect(exit.warnings).toEqual(["loss", "stale", "xms_withheld"]);
});
