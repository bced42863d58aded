// The limits on price impact and slippage, for everything that trades with a pool.

import { type Appraised, type Asset, type Coverage, MAX_LOSS, needsConsent, WARN_LOSS } from "mars-sdk";
import { listOf, t } from "../i18n";
import { formatDollars, max, min, percent } from "../money/amount";
import { formatTyped, parseTyped } from "../money/typed";
import type { Outcome } from "./exchange";
import { formatAmount } from "./preview";

/** In basis points. */
const NOTABLE_RATE_CHANGE = 100n;
const HIGH_TOLERANCE = 300n;
const MAX_TOLERANCE = 5_000n;

/** Slippage tolerance in percent, as its field starts. */
export const DEFAULT_TOLERANCE = formatTyped(50n, 2);

const symbolsOf = (assets: Asset[] = []) => listOf(assets.map(({ symbol }) => symbol));

/** The warning for a trade that yields `got` instead of a small trade's `fair`. */
export function impactWarning(fair: bigint, got: bigint): Outcome["warning"] {
  const impact = fair > got ? ((fair - got) * 10_000n) / fair : 0n;
  if (impact <= WARN_LOSS) return undefined;
  return {
    text: t("Price impact {percent}. The pool is small for this amount.", { percent: percent(impact) }),
    severe: impact > MAX_LOSS,
    losses: { impact },
  };
}

/**
 * The warning for paying `paid` to get `got`, both in millionths of a dollar.
 * If `got` leaves out `unpriced` assets, the difference is only the most that could be lost.
 */
export function valueWarning(paid: bigint, got: bigint, unpriced: Asset[] = []): Outcome["warning"] {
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
    severe: loss > MAX_LOSS,
    losses: unpriced.length > 0 ? { unpriced: loss } : { oracle: loss },
  };
}

export const uncoveredText = (coverage: Coverage): string =>
  typeof coverage === "bigint"
    ? t(
        "At the last reported prices, the treasury's assets cover only {percent} of USDM, so an exit may return less than you pay.",
        { percent: percent(coverage) },
      )
    : t("The value of the treasury's assets is unknown, so an exit may return less than you pay.");

/** Puts the package's appraisal into words. The package also decides whether it needs consent. */
export function quoteWarning(quote: Appraised, limit?: bigint): Outcome["warning"] {
  const { paysValue, getsValue = 0n, impact = 0n, forfeits = [], loss } = quote;
  const warning = [
    forfeits.length > 0
      ? {
          text: t("This exit pays only one asset, so you forfeit {amount}.", {
            amount: listOf(forfeits.map(formatAmount)),
          }),
          severe: false,
          losses: { forfeit: loss },
        }
      : undefined,
    paysValue ? valueWarning(paysValue, getsValue, quote.unpriced) : undefined,
    quote.lead === undefined ? impactWarning(10_000n, 10_000n - impact) : undefined,
    caveats(quote),
  ].reduce(joinWarnings);
  return warning && { ...warning, severe: needsConsent(quote, limit) };
}

/** Why a quote may be worse than shown, or why an exit loses. */
function caveats(quote: Appraised): Outcome["warning"] {
  const found = quote.warnings;
  const assumed = quote.stale.filter(({ key }) => quote.fixed?.some((each) => each.key === key));
  const outdated = quote.stale.filter((asset) => !assumed.includes(asset));
  const text = [
    found.includes("unpriced") &&
      !quote.paysValue &&
      t("The oracle has no price for {symbol}, so check this rate yourself.", {
        symbol: symbolsOf(quote.paysValue === undefined ? [quote.pays.asset] : quote.unpriced),
      }),
    outdated.length > 0 &&
      t("The price of {assets} is not current, so the dollar values shown may be wrong.", {
        assets: symbolsOf(outdated),
      }),
    assumed.length > 0 &&
      t("The price of {assets} is only assumed, so the dollar values shown may be wrong.", {
        assets: symbolsOf(assumed),
      }),
    found.includes("held") &&
      t(
        "The treasury's price of {assets} is still catching up with the market. The quote may change once it has.",
        { assets: symbolsOf(quote.held) },
      ),
    found.includes("xms_withheld") && t("This exit includes no XMS for the shortfall."),
    found.includes("uncovered") && uncoveredText(quote.coverage),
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
