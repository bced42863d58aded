// Getting, selling and swapping USDM. The package compares the ways; this puts its quotes into words.

import type {
  Appraisal,
  Appraised,
  Asset,
  AssetAmount,
  Network,
  Policy,
  TradeQuote,
  TradeRequest,
  Way,
  Ways,
} from "mars-sdk";
import { assetKey, chooseWay, compareWays, lossLimit, mapQuery, pay } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { formatDollars, formatSignificant, UNKNOWN } from "../money/amount";
import type { Exchange, Fact, Input, Outcome, Preview } from "./exchange";
import { exit } from "./exit";
import { mint } from "./mint";
import { formatAmount } from "./preview";
import { joinWarnings, quoteWarning } from "./price-limits";
import { redeem } from "./redeem";

export const WAY_NAMES: Record<Way, string> = {
  mint: t("Mint at the treasury"),
  exit: t("Cash out at the treasury"),
  redeem: t("Redeem for XMS"),
  swap: t("Swap in the pools"),
};
export const WAY_VERBS: Record<Way, string> = {
  mint: t("Mint"),
  exit: t("Cash out"),
  redeem: t("Redeem"),
  swap: t("Swap"),
};

const MINIMUM = t("Minimum received");

export const requestOf = ({ side, ...rest }: Input): TradeRequest => ({ ...rest, exact: side });

/** Trades any of the assets for any other. `miner` earns rewards for a swap. */
export function trade(
  network: Network,
  assets: Asset[],
  choice: NonNullable<Exchange["choice"]>,
  miner?: string,
): Exchange {
  const { way } = choice;
  return {
    verb: way ? WAY_VERBS[way] : t("Trade"),
    pays: assets,
    gets: assets,
    exactOut: true,
    atPar: true,
    // The treasury's limits count if it was chosen, or if the whole amount has no fair quote for USDM.
    async capped(whole, chain) {
      if (way !== undefined) return way !== "swap";
      if (whole.get.symbol !== "USDM") return false;
      const ways = await compareWays(chain, network, requestOf(whole)).catch(() => undefined);
      return ways?.quotes[0]?.warnings.some((each) => each === "loss" || each === "unpriced") ?? true;
    },
    choice,
    trade: {
      name: "trade",
      quote: compareWays,
      request: (typed) => ({ ...requestOf(typed), ...(miner && { miner }) }),
      read: (ways: Ways<TradeQuote & Appraisal>, { side }) =>
        previewsOf(ways, way, (quote, warning) =>
          exactIfFixed({ ...outcomeOf(network, quote, side), warning }, quote, (min_out) => (deadline) => [
            pay(network.address("treasury"), quote.pays, { mint: { min_out, deadline } }),
          ]),
        ),
    },
    // The treasury is also asked directly: the package never queues, Max needs the mint limit, and an exit must not
    // depend on pools or prices.
    previews(typed) {
      const ask = (way: Way, exchange: Exchange) =>
        exchange.previews(typed).map((query) => mapQuery(query, (preview) => ({ ...preview, way })));
      if (typed.side === "get") return [];
      if (typed.get.symbol === "USDM")
        return way === "mint" || typed.pay.symbol !== "XMS" ? ask("mint", mint(network, assets)) : [];
      if (typed.pay.symbol !== "USDM") return [];
      return [
        ...(typed.get.symbol === "XMS" ? ask("redeem", redeem(network)) : []),
        ...ask("exit", exit(network)),
      ];
    },
  };
}

/** The warning of one of the ways. If the package chooses it over a better one, it says so. */
export function warningAmong(ways: Ways<Appraised>, quote: Appraised, policy: Policy): Outcome["warning"] {
  const warning = quoteWarning(quote, lossLimit(ways, quote, policy));
  const [first = quote] = ways.quotes;
  const paysMost = first === quote || quote.lead !== undefined;
  if (policy.way || paysMost || chooseWay(ways, policy)?.quote !== quote) return warning;
  const text = t("“{way}” has a better price, but exceeds its own loss limit.", {
    way: WAY_NAMES[first.way],
  });
  return joinWarnings(warning, { text, severe: false });
}

/** `way` is the user's own choice. */
export const previewsOf = <Q extends Appraised>(
  ways: Ways<Q>,
  way: Way | undefined,
  describe: (quote: Q, warning: Outcome["warning"]) => Outcome,
): Preview[] => [
  ...ways.quotes.map((quote) => ({
    way: quote.way,
    best: quote === chooseWay(ways, { purpose: "trade" })?.quote,
    outcome: describe(quote, warningAmong(ways, quote, { purpose: "trade", way })),
  })),
  ...ways.unavailable,
];

/** `side` is the amount that was entered. The warning depends on the other ways: see `warningAmong`. */
export function outcomeOf(
  network: Network,
  quote: TradeQuote,
  side: Input["side"],
): Omit<Outcome, "warning"> {
  const { way, pays, gets, route, calls, paysValue, getsValue = 0n, unpriced } = quote;
  const [got, another] = gets;
  const facts: Fact[] = [];
  if (got && !another) {
    const source = way === "mint" && {
      source: network.query("oracle", { inspect: { asset: pays.asset.id } }),
    };
    facts.push({ name: t("Price"), value: price(pays, got), inverted: price(got, pays), ...source });
  }
  if (route.length > 1)
    facts.push({
      name: t("Route"),
      value: [pays.asset, ...route.map(({ ask }) => network.assetOf(ask))]
        .map(({ symbol }) => symbol)
        .join(" → "),
    });
  if (paysValue !== undefined && unpriced.length === 0 && paysValue >= getsValue)
    facts.push({
      name: way === "exit" ? t("Fee and shortfall") : t("Fees and spread"),
      value: formatDollars(paysValue - getsValue),
    });
  facts.push(
    side === "get" && way === "swap"
      ? { name: t("Maximum paid"), value: formatAmount(quote.maxPaid) }
      : { name: MINIMUM, value: quote.minReceived.map(formatAmount).join(" + ") },
  );
  return {
    pays: [pays],
    gets,
    facts,
    valued: true,
    label: t("{verb} {amount}", {
      verb: WAY_VERBS[way],
      amount: formatAmount(way === "mint" && got ? got : pays),
    }),
    calls: (deadline) => (Array.isArray(calls) ? calls : calls(deadline)),
  };
}

export const isFixedMint = ({ way, pays, fixed = [] }: Omit<TradeQuote, "calls">): boolean =>
  way === "mint" && fixed.some(({ key }) => key === pays.asset.key);

/** A mint at a fixed price cannot slip. It shows no minimum, and demands the whole amount through `mintCalls`. */
export function exactIfFixed(
  outcome: Outcome,
  quote: Omit<TradeQuote, "calls">,
  mintCalls: (minimum: string) => Outcome["calls"],
): Outcome {
  const [got] = quote.gets;
  if (!got || !isFixedMint(quote)) return outcome;
  const facts = outcome.facts.filter(({ name }) => name !== MINIMUM);
  return { ...outcome, facts, exact: true, calls: mintCalls(`${got.amount}`) };
}

function price(paid: AssetAmount, got: AssetAmount): string {
  if (paid.amount === 0n) return UNKNOWN;
  const rate = (got.amount * 10n ** BigInt(paid.asset.decimals)) / paid.amount;
  return `1 ${paid.asset.symbol} = ${formatSignificant(rate, got.asset.decimals)} ${got.asset.symbol}`;
}

/** The assets that a pool with liquidity has. */
export function pooledAssets(network: Network, pools: PoolResponse[]): Asset[] {
  const keys = pools
    .filter(({ opened }) => opened != null)
    .flatMap(({ assets }) => assets.map(({ asset }) => assetKey(asset)));
  return [...new Set(keys)].map((key) => network.assetOf(key));
}
