// The limits on price impact and slippage, for everything that trades with a pool.

import { type Asset, lossOf, MAX_LOSS, type TradeQuote } from "mars-sdk";
import { listOf, t } from "../i18n";
import { formatDollars, max, min, percent } from "../money/amount";
import { formatTyped, parseTyped } from "../money/typed";
import type { Outcome } from "./exchange";

/** A loss in basis points from which there is a warning, and from which it must be confirmed. */
const WARNING = 100n;
const CONFIRM = MAX_LOSS;
const HIGH_TOLERANCE = 300n;
const MAX_TOLERANCE = 5_000n;

/** Slippage tolerance in percent, as its field starts. */
export const DEFAULT_TOLERANCE = formatTyped(50n, 2);

/** The warning for a trade that yields `got`, where the price of a small trade would yield `fair`. */
export function impactWarning(fair: bigint, got: bigint): Outcome["warning"] {
  const impact = fair > got ? ((fair - got) * 10_000n) / fair : 0n;
  if (impact < WARNING) return undefined;
  return {
    text: t("Price impact {percent}. The pool is small for this amount.", { percent: percent(impact) }),
    severe: impact >= CONFIRM,
    losses: { impact },
  };
}

/**
 * The warning for paying `paid` to get `got`, both in millionths of a dollar. It allows for fees and a lagging oracle.
 * If `got` leaves out `unpriced` assets, the difference is only the most that could be lost.
 */
export function valueWarning(paid: bigint, got: bigint, unpriced: Asset[] = []): Outcome["warning"] {
  const loss = paid > got ? ((paid - got) * 10_000n) / paid : 0n;
  if (loss < 2n * WARNING) return undefined;
  return {
    text:
      unpriced.length > 0
        ? t(
            "The oracle has no price for {missing}, so check that part yourself. You pay {paid}, and the rest of what you get is worth {got}.",
            {
              missing: listOf(unpriced.map(({ symbol }) => symbol)),
              paid: formatDollars(paid),
              got: formatDollars(got),
            },
          )
        : t("You lose {percent} at the oracle's prices: you pay {paid} for {got}.", {
            percent: percent(loss),
            paid: formatDollars(paid),
            got: formatDollars(got),
          }),
    severe: loss >= CONFIRM,
    losses: unpriced.length > 0 ? { unpriced: loss } : { oracle: loss },
  };
}

/** The warning for an exit that pays `stale` assets. With a trade's `quote`, it can also need consent. */
export function staleWarning(stale: Asset[], quote?: TradeQuote): Outcome["warning"] {
  if (stale.length === 0) return undefined;
  return {
    text: t("The price of {assets} is not current, so this exit may be worth less than shown.", {
      assets: listOf(stale.map(({ symbol }) => symbol)),
    }),
    severe: quote !== undefined && lossOf(quote) >= CONFIRM,
    losses: { stale: quote?.atRisk ?? 0n },
  };
}

export const joinWarnings = (first: Outcome["warning"], second: Outcome["warning"]): Outcome["warning"] =>
  first && second
    ? {
        text: `${first.text} ${second.text}`,
        severe: first.severe || second.severe,
        losses: { ...first.losses, ...second.losses },
      }
    : (first ?? second);

/**
 * The warning for lending or borrowing at the yearly rate `got`, where a small trade would get `quoted`. Over a few
 * weeks a much worse rate hardly shows in the price, so `impactWarning` alone would miss it.
 */
export function rateWarning(quoted: bigint, got: bigint): Outcome["warning"] {
  if (max(quoted, got) - min(quoted, got) < WARNING) return undefined;
  return {
    text: t("Price impact: this amount moves your rate from {quoted} to {got} a year.", {
      quoted: percent(quoted),
      got: percent(got),
    }),
    severe: false,
  };
}

/** A tolerance in percent as basis points. With a `problem`, nothing may be signed. */
export function readTolerance(text: string): { points: bigint; problem?: string; warning?: string } {
  const points = parseTyped(text, 2);
  if (typeof points === "string" || points > MAX_TOLERANCE) {
    return {
      points: 0n,
      problem: t("Enter a slippage tolerance from 0 to {percent}, with at most two decimals.", {
        percent: percent(MAX_TOLERANCE),
      }),
    };
  }
  if (points < HIGH_TOLERANCE) return { points };
  return {
    points,
    warning: t("With this slippage tolerance, a front-runner can take up to {percent}.", {
      percent: percent(points),
    }),
  };
}
