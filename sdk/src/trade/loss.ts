// What a quote loses, and when it gets a warning.

import type { Coverage } from "../value/backing.js";
import type { Valuation } from "./value.js";
import type { Deal } from "./ways.js";

/** The loss beyond which a quote gets a warning, in basis points. */
export const WARN_LOSS = 100n;
/** In basis points. A smaller gap may be noise in the reports. */
const MIN_COVERAGE = 9_900n;

/**
 * - `loss`: it loses more than `WARN_LOSS`.
 * - `unpriced`: an asset has no price, so the loss is unknown.
 * - `stale`: the price of an asset is late or paused.
 * - `held`: the treasury's price of an asset trails the reports.
 * - `xms_withheld`: an exit loses, and includes no XMS for the shortfall.
 * - `uncovered`: it mints while the treasury's assets cover less than 99% of USDM, or an unknown part.
 */
export type Warning = "loss" | "unpriced" | "stale" | "held" | "xms_withheld" | "uncovered";

export type Figures = Deal & Valuation & { coverage?: Coverage };

/**
 * The greater of a quote's distance from the oracle and its price impact, in basis points: the oracle's price may be
 * stale. The impact does not count against a swap that beats the treasury.
 */
export function lossOf(quote: Pick<Figures, "distance" | "atRisk" | "impact" | "lead">): bigint {
  const distance = quote.distance ?? 0n;
  const impact = quote.lead === undefined ? (quote.impact ?? 0n) : 0n;
  return distance > impact ? distance : impact;
}

export const isUncovered = (coverage: Coverage): boolean =>
  coverage === "unknown" || (coverage !== undefined && coverage < MIN_COVERAGE);

export function warningsOf(quote: Figures): Warning[] {
  const loses = lossOf(quote) > WARN_LOSS;
  const unpriced = quote.paysValue === undefined || quote.unpriced.length > 0;
  const isShort = quote.way === "exit" && loses && !unpriced && !quote.forfeits?.length;
  const held = Boolean(quote.held?.length);
  const found: (Warning | false)[] = [
    loses && "loss",
    unpriced && "unpriced",
    quote.stale.length > 0 && "stale",
    held && "held",
    isShort && !held && !quote.gets.some(({ asset }) => asset.symbol === "XMS") && "xms_withheld",
    isUncovered(quote.coverage) && "uncovered",
  ];
  return found.filter((each) => each !== false);
}
