// Getting, selling and swapping USDM. The package compares the ways; this puts its quotes into words.

import type { Asset, AssetAmount, Comparison, Network, TradeQuote, TradeRequest, Way } from "mars-sdk";
import { assetKey, lossLimit, MAX_LOSS, mapQuery, quoteTrade } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import { formatDollars, formatSignificant, UNKNOWN } from "../money/amount";
import type { Exchange, Fact, Input, Outcome } from "./exchange";
import { exit } from "./exit";
import { mint } from "./mint";
import { formatAmount, formatRounded } from "./preview";
import { caveats, impactWarning, joinWarnings, valueWarning } from "./price-limits";
import { redeem } from "./redeem";

export const WAY_NAMES: Record<Way, string> = {
  mint: t("Mint at the treasury"),
  exit: t("Exit to the assets"),
  redeem: t("Redeem for XMS"),
  swap: t("Swap in the pools"),
};
export const WAY_VERBS: Record<Way, string> = {
  mint: t("Mint"),
  exit: t("Exit"),
  redeem: t("Redeem"),
  swap: t("Swap"),
};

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
    // Only a mint is worth a smaller amount, and only if it was chosen or the whole amount has no fair quote.
    async capped(whole, chain) {
      if (whole.get.symbol !== "USDM") return false;
      if (way !== undefined) return way === "mint";
      const { best } = await quoteTrade(chain, network, requestOf(whole)).catch(() => ({ best: undefined }));
      return best === undefined || outcomeOf(network, best, "pay").warning !== undefined;
    },
    choice,
    trade: {
      name: "trade",
      quote: quoteTrade,
      request: (typed) => ({ ...requestOf(typed), ...(miner && { miner }) }),
      read: ({ best, quotes, unavailable }: Comparison, { side }) => [
        ...quotes.map((quote) => ({
          way: quote.way,
          best: quote.way === best?.way,
          outcome: outcomeOf(
            network,
            quote,
            side,
            way ? MAX_LOSS : lossLimit({ quotes, unavailable }, quote),
          ),
        })),
        ...unavailable,
      ],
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

/** `side` is the amount that was entered. A loss above `limit` needs consent. */
export function outcomeOf(
  network: Network,
  quote: TradeQuote,
  side: Input["side"],
  limit = MAX_LOSS,
): Outcome {
  const { way, pays, gets, route, calls, paysValue, getsValue = 0n, unpriced, impact = 0n } = quote;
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
  const valued = paysValue !== undefined;
  if (valued && unpriced.length === 0 && paysValue >= getsValue)
    facts.push({
      name: way === "exit" ? t("Fee and shortfall") : t("Fees and spread"),
      value: formatDollars(paysValue - getsValue),
    });
  facts.push(
    side === "get" && way === "swap"
      ? { name: t("Maximum paid"), value: formatAmount(quote.maxPaid) }
      : { name: t("Minimum received"), value: quote.minReceived.map(formatAmount).join(" + ") },
  );
  return {
    pays: [pays],
    gets,
    facts,
    valued,
    warning: [
      valued ? valueWarning(paysValue, getsValue, unpriced, limit) : undefined,
      // Its impact does not count against a swap that beats the treasury.
      quote.lead === undefined ? impactWarning(10_000n, 10_000n - impact, limit) : undefined,
      caveats(quote),
    ].reduce(joinWarnings),
    label:
      way === "exit"
        ? t("Exit {amount}", { amount: formatRounded(pays) })
        : t("{verb} {amount}", {
            verb: WAY_VERBS[way],
            amount: formatRounded(way === "mint" && got ? got : pays),
          }),
    calls: (deadline) => (Array.isArray(calls) ? calls : calls(deadline)),
  };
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
