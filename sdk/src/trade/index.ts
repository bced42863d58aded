// Quotes trades on the protocol's own chain.

import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { accept, acceptAlone, maxLossOf } from "./accept.js";
import type { Appraisal } from "./appraise.js";
import { compareWays, type TradeQuote, type Unavailable } from "./compare.js";
import { swap, type TradeRequest } from "./ways.js";

export { PoorPrice } from "./accept.js";
export { type Appraisal, type Appraised, appraiseAlone } from "./appraise.js";
export {
  chooseWay,
  lossLimit,
  MAX_LOSS,
  needsConsent,
  type Policy,
  smallerHelps,
  treasuryRefusal,
  type Ways,
} from "./choose.js";
export { compareWays, type TradeQuote, type Unavailable } from "./compare.js";
export { isUncovered, lossOf, WARN_LOSS, type Warning, warningsOf } from "./loss.js";
export { type Deal, NoRoute, redemptionDeal, type TradeRequest, type Way } from "./ways.js";

export type Comparison = {
  /** Undefined if no way pays the wanted asset. */
  best: (TradeQuote & Appraisal) | undefined;
  /** The best first. */
  quotes: (TradeQuote & Appraisal)[];
  unavailable: Unavailable[];
};

/**
 * Quotes every way that applies to a pair of assets. `best` is within the limit on loss; if no way is, it throws `PoorPrice`.
 *
 * It suits a form, because it returns every way with what it pays or why it is unavailable.
 *
 * @example
 * ```ts
 * import { quoteTrade, showAmount } from "mars-sdk";
 *
 * const { network } = mars;
 * const { asset: pay, amount } = network.amount("100 USDC");
 * const { quotes, unavailable } = await quoteTrade(mars, network, { pay, amount, get: network.asset("USDM") });
 * for (const { way, gets, warnings } of quotes) console.log(way, gets.map(showAmount), warnings);
 * for (const { way, refusal } of unavailable) console.log(way, refusal?.message);
 * ```
 */
export async function quoteTrade(
  chain: Querier,
  network: Network,
  request: TradeRequest,
): Promise<Comparison> {
  const maxLoss = maxLossOf(request);
  const { market, ...ways } = await compareWays(chain, network, request);
  return { best: accept(ways, { maxLoss }), ...ways };
}

/** Quotes the best route through the pools alone. Throws `Refused`, `NoRoute`, or `PoorPrice` beyond the limit. */
export async function quoteSwap(
  chain: Querier,
  network: Network,
  request: TradeRequest,
): Promise<TradeQuote & Appraisal> {
  const maxLoss = maxLossOf(request);
  return acceptAlone(chain, network, await swap(chain, network, request), maxLoss);
}
