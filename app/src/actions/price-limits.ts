// The limits on price impact and slippage, for everything that trades with a pool.

import { type Asset, MAX_LOSS, WARN_LOSS, warningsOf } from "mars-sdk";
import { listOf, t } from "../i18n";
import { formatDollars, max, min, percent } from "../money/amount";
import { formatTyped, parseTyped } from "../money/typed";
import type { Outcome } from "./exchange";

/** In basis points. */
const NOTABLE_RATE_CHANGE = 100n;
const HIGH_TOLERANCE = 300n;
const MAX_TOLERANCE = 5_000n;

/** Slippage tolerance in percent, as its field starts. */
export const DEFAULT_TOLERANCE = formatTyped(50n, 2);

const symbolsOf = (assets: Asset[] = []) => listOf(assets.map(({ symbol }) => symbol));

/** The warning for a trade that yields `got` instead of a small trade's `fair`. A loss above `limit` needs consent. */
export function impactWarning(fair: bigint, got: bigint, limit = MAX_LOSS): Outcome["warning"] {
  const impact = fair > got ? ((fair - got) * 10_000n) / fair : 0n;
  if (impact <= WARN_LOSS) return undefined;
  return {
    text: t("Price impact {percent}. The pool is small for this amount.", { percent: percent(impact) }),
    severe: impact > limit,
    losses: { impact },
  };
}

/**
 * The warning for paying `paid` to get `got`, both in millionths of a dollar.
 * If `got` leaves out `unpriced` assets, the difference is only the most that could be lost.
 */
export function valueWarning(
  paid: bigint,
  got: bigint,
  unpriced: Asset[] = [],
  limit = MAX_LOSS,
): Outcome["warning"] {
  const loss = paid > got ? ((paid - got) * 10_000n) / paid : 0n;
  if (loss <= WARN_LOSS && unpriced.length === 0) return undefined;
  return {
    text:
      unpriced.length > 0
        ? t(
            "The oracle has no price for {missing}, so check that part yourself. You pay {paid}, and the rest of what you get is worth {got}.",
            {
              missing: symbolsOf(unpriced),
              paid: formatDollars(paid),
              got: formatDollars(got),
            },
          )
        : t("You lose {percent} at the oracle's prices: you pay {paid} for {got}.", {
            percent: percent(loss),
            paid: formatDollars(paid),
            got: formatDollars(got),
          }),
    severe: loss > limit,
    losses: unpriced.length > 0 ? { unpriced: loss } : { oracle: loss },
  };
}

/** Why a quote may be worth less than shown, or why an exit loses. None of this needs consent. */
export function caveats(quote: Parameters<typeof warningsOf>[0]): Outcome["warning"] {
  const found = warningsOf(quote);
  const assumed = quote.stale.filter(({ key }) => quote.fixed?.some((each) => each.key === key));
  const outdated = quote.stale.filter((asset) => !assumed.includes(asset));
  const text = [
    quote.paysValue === undefined &&
      t("The oracle has no price for {symbol}, so check this rate yourself.", {
        symbol: quote.pays.asset.symbol,
      }),
    outdated.length > 0 &&
      t("The price of {assets} is not current, so this exit may be worth less than shown.", {
        assets: symbolsOf(outdated),
      }),
    assumed.length > 0 &&
      t("The price of {assets} is only assumed, so this exit may be worth less than shown.", {
        assets: symbolsOf(assumed),
      }),
    found.includes("held") &&
      t(
        "The treasury's price of {assets} is still catching up with the market. An exit may pay more once it has.",
        { assets: symbolsOf(quote.held) },
      ),
    found.includes("xms_withheld") && t("This exit includes no XMS for the shortfall."),
  ]
    .filter(Boolean)
    .join(" ");
  if (text === "") return undefined;
  return { text, severe: false, losses: found.includes("stale") ? { stale: quote.atRisk } : {} };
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
  if (max(quoted, got) - min(quoted, got) < NOTABLE_RATE_CHANGE) return undefined;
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
