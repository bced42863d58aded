import { type Appraisal, lossOf, type TradeQuote, type Way, warningsOf } from "mars-sdk";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { choosePayment } from "./payment-choice";
import { quoteWarning } from "./price-limits";
import { isCovered } from "./requote";
import { outcomeOf, previewsOf, trade } from "./trade";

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
  stale: [],
  distance: 5_000n,
  atRisk: 0n,
  impact: 0n,
  otherAssets: false,
};
type Change = Partial<TradeQuote & Appraisal>;

function appraised(change: Change): TradeQuote & Appraisal {
  const changed = { ...quote, ...change };
  return { ...changed, loss: lossOf(changed), warnings: warningsOf(changed) };
}
const losing = (distance: bigint, change: Change = {}) =>
  appraised({ paysValue: 10_000n, getsValue: 10_000n - distance, distance, ...change });
const outcome = (change: Change) => ({
  ...outcomeOf(network, appraised(change), "pay"),
  warning: quoteWarning(appraised(change)),
});

test("the quote's own values decide whether a loss needs consent", () => {
  expect(outcome({}).warning).toMatchObject({ severe: true, losses: { oracle: 5_000n } });
  expect(outcome({ paysValue: 301_000_000n }).warning).toBeUndefined();
});

test("consent to one kind of loss does not cover another", () => {
  const warnings = [
    outcome({}),
    outcome({ getsValue: quote.paysValue, impact: 5_000n }),
    outcome({ way: "exit", unpriced: [network.asset("USDC")] }),
  ].map(({ warning }) => warning);
  for (const accepted of warnings)
    expect(warnings.filter((warning) => isCovered(warning, accepted))).toEqual([accepted]);
});

test("a stale asset warns, but never stops an exit", () => {
  const exit = outcome({
    way: "exit",
    getsValue: quote.paysValue,
    distance: 0n,
    stale: [pays.asset],
    atRisk: 1_200n,
  });
  expect(exit.warning).toMatchObject({ text: expect.stringContaining("BTC is not current"), severe: false });
});

test.each<[bigint, boolean, Way | undefined, boolean | undefined]>([
  [100n, true, undefined, undefined],
  [101n, false, undefined, false],
  [101n, true, undefined, true],
  [101n, true, "swap", false],
  [501n, false, "swap", true],
])(
  "a loss of %s bp, with the mint refused: %s, by %s, needs consent: %s",
  (distance, refused, way, severe) => {
    const best = losing(distance);
    const unavailable = refused ? [{ way: "mint", refusal: { code: "mint_limit" } }] : [];
    const typed = {
      side: "pay",
      amount: 1n,
      pay: pays.asset,
      get: network.asset("USDM"),
      tolerance: 50n,
    } as const;
    const previews = trade(network, [], { way, choose() {} }).trade?.read(
      { best, quotes: [best], unavailable },
      typed,
    );
    expect(previews?.[0]?.outcome?.warning?.severe).toBe(severe);
  },
);

test("the best way that passes its limit is taken, and names the one that it passes over", () => {
  const quotes = [losing(300n), losing(400n, { way: "exit", stale: [pays.asset] })];
  const [swap, exit] = previewsOf({ quotes, unavailable: [] }, undefined, (each, warning) => ({
    ...outcomeOf(network, each, "pay"),
    warning,
  }));
  expect([swap?.best, exit?.best]).toEqual([false, true]);
  expect(exit?.outcome?.warning).toMatchObject({
    text: expect.stringContaining("“Swap in the pools” has a better price"),
    severe: false,
  });
});

test("a payment needs consent above 5%, even while minting is closed", () => {
  const refusal = { code: "paused", message: "", value: "", limit: "" } as const;
  const isSevere = (loss: bigint) =>
    choosePayment({ quotes: [losing(loss)], unavailable: [{ way: "mint", refusal }] }).warning?.severe;
  expect([500n, 501n].map(isSevere)).toEqual([false, true]);
});

test("a mint warns of a low or unknown coverage", () => {
  expect(quoteWarning(losing(0n, { way: "mint", coverage: 9_675n }))?.text).toContain("cover only 96.75");
  expect(quoteWarning(losing(0n, { way: "mint", coverage: "unknown" }))?.text).toContain("is unknown");
});

test("neither the button nor the limit that is signed is rounded", () => {
  const long = network.amount("292629.858828USDM");
  const { label, facts } = outcomeOf(network, { ...quote, pays: long, maxPaid: long }, "get");
  expect(label).toBe("Swap 292,629.858828 USDM");
  expect(facts).toContainEqual({ name: "Maximum paid", value: "292,629.858828 USDM" });
});

test("proceeds without any price need consent", () => {
  const { warning } = outcome({
    getsValue: undefined,
    distance: undefined,
    unpriced: [network.asset("USDC")],
  });
  expect(warning).toMatchObject({ severe: true, losses: { unpriced: 10_000n } });
});

test("an asset without a price is called neither a loss nor a fee", () => {
  const { warning, facts } = outcome({ way: "exit", unpriced: [network.asset("USDC")] });
  expect(warning?.text).toMatch(/^The oracle has no price for USDC.* is worth \$300\.00\.$/);
  expect(facts.map(({ name }) => name)).not.toContainEqual(expect.stringMatching(/^Fee/));
});

test.each<[string, string, Way | undefined, boolean]>([
  ["BTC", "USDM", undefined, true],
  ["BTC", "USDM", "mint", true],
  ["BTC", "USDM", "swap", false],
  ["USDM", "USDC", undefined, false],
  ["USDM", "XMS", undefined, false],
])("without a fair quote of %s for %s by %s, Max may be lowered: %s", async (pay, get, way, lowered) => {
  const { capped } = trade(network, network.assets, { way, choose() {} });
  const assets = { pay: network.asset(pay), get: network.asset(get) };
  const chain = { query: () => Promise.reject(new Error("no quote")) };
  expect(await capped?.({ ...assets, side: "pay", amount: 1_000_000n, tolerance: 50n }, chain)).toBe(lowered);
});

test.each([
  ["mint", true, true],
  ["mint", false, undefined],
  ["swap", true, undefined],
] as const)("a %s (fixed price: %s) shows its minimum, or signs the whole amount", (way, fixed, exact) => {
  const ways = { quotes: [appraised({ way, fixed: fixed ? [pays.asset] : [] })], unavailable: [] };
  const typed = {
    side: "pay",
    amount: pays.amount,
    pay: pays.asset,
    get: network.asset("USDM"),
    tolerance: 50n,
  } as const;
  const shown = trade(network, [], { way, choose() {} }).trade?.read(ways, typed)[0]?.outcome;
  expect(shown?.exact).toBe(exact);
  expect(shown?.facts.some(({ name }) => name === "Minimum received")).toBe(!exact);
  const whole = {
    contract: "mars1treasury",
    msg: { mint: { min_out: "300000000", deadline: 9 } },
    funds: [{ denom: "sats", amount: "1000000" }],
  };
  expect(shown?.calls(9)).toEqual(exact ? [whole] : quote.calls);
});

test("a payment that mints at a fixed price keeps its own calls", () => {
  expect(outcome({ way: "mint", fixed: [pays.asset] }).calls(9)).toBe(quote.calls);
});
