// Gives every quote its values, its loss and its warnings.

import type { Asset, Network } from "../network.js";
import type { Querier } from "../node.js";
import { type Coverage, coverageOf, queryBacking } from "../value/backing.js";
import { oraclePrices, type Prices } from "../value/prices.js";
import { lossOf, type Warning, warningsOf } from "./loss.js";
import { assetsOf, rank, type Valuation } from "./value.js";
import type { Deal } from "./ways.js";

export type Appraisal = {
  /** In basis points, as `lossOf` gives it. */
  loss: bigint;
  /** What to tell the user before sending it. */
  warnings: Warning[];
  /** For a mint: how much of USDM the treasury's assets cover. */
  coverage?: Coverage;
};

export type Appraised<T = Deal> = T & Valuation & Appraisal;

export type Market = { prices: Prices; coverage?: Coverage };

/** Appraises the ways to make one trade, and puts the best first. */
export const appraise = <T extends Deal>(
  { prices, coverage }: Market,
  wanted: Asset,
  deals: T[],
  exact?: "pay" | "get",
): Appraised<T>[] =>
  rank(prices, wanted, deals, exact)
    .map((quote) => (quote.way === "mint" ? { ...quote, coverage } : quote))
    .map((quote) => ({ ...quote, loss: lossOf(quote), warnings: warningsOf(quote) }));

/** Appraises a deal without comparing it, so that a swap has no `lead`. */
export const appraiseAlone = <T extends Deal>(market: Market, deal: T): Appraised<T> =>
  appraise(market, (deal.gets[0] ?? deal.pays).asset, [deal])[0] as Appraised<T>;

/** Reads what it takes to appraise these deals, and the prices of `others`. The coverage only ever warns. */
export async function readMarket(
  chain: Querier,
  network: Network,
  deals: Deal[],
  others: Asset[] = [],
): Promise<Market> {
  const [prices, coverage] = await Promise.all([
    oraclePrices(chain, network, [...others, ...deals.flatMap(assetsOf)]),
    deals.some(({ way }) => way === "mint")
      ? queryBacking(chain, network).then(coverageOf, (): Coverage => "unknown")
      : undefined,
  ]);
  return { prices, coverage };
}
