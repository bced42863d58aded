// When a trade gets a warning, when it needs consent, and what the user can do instead.

import { type AssetAmount, formatUnits, showAmount } from "../amount.js";
import type { Comparison, TradeQuote } from "./index.js";

/** The loss beyond which a trade gets a warning, in basis points. */
export const WARN_LOSS = 100n;
/** The loss beyond which a trade needs the user's consent, in basis points. `lossLimit` can be lower. */
export const MAX_LOSS = 500n;

/**
 * - `loss`: it loses more than `WARN_LOSS`.
 * - `unpriced`: an asset has no price, so the loss is unknown.
 * - `stale`: an exit pays assets whose price is late or paused.
 * - `held`: an exit loses because the treasury's prices trail the reports. It pays more once they have caught up.
 * - `xms_withheld`: an exit loses, and includes no XMS for the shortfall.
 */
export type Warning = "loss" | "unpriced" | "stale" | "held" | "xms_withheld";

/** An exit through the gateway also loses what it `forfeits`. */
type Figures = Omit<TradeQuote, "calls" | "maxPaid" | "minReceived" | "route"> & { forfeits?: AssetAmount[] };
type Refusals = Pick<Comparison, "unavailable">;

/**
 * The greater of a quote's distance from the oracle and its price impact, in basis points: the oracle's price may be
 * stale. The impact does not count against a swap that beats the treasury.
 */
export function lossOf(quote: Pick<TradeQuote, "distance" | "atRisk" | "impact" | "lead">): bigint {
  const distance = quote.distance ?? 0n;
  const impact = quote.lead === undefined ? (quote.impact ?? 0n) : 0n;
  return distance > impact ? distance : impact;
}

export function warningsOf(quote: Figures): Warning[] {
  const loses = lossOf(quote) > WARN_LOSS;
  const unpriced = quote.paysValue === undefined || quote.unpriced.length > 0;
  const isShort = quote.way === "exit" && loses && !unpriced && !quote.forfeits?.length;
  const held = Boolean(quote.held?.length);
  const found: (Warning | false)[] = [
    loses && "loss",
    unpriced && "unpriced",
    quote.stale.length > 0 && "stale",
    isShort && held && "held",
    isShort && !held && !quote.gets.some(({ asset }) => asset.symbol === "XMS") && "xms_withheld",
  ];
  return found.filter((each) => each !== false);
}

/** The treasury's way that would normally take this trade, if it refuses for now. */
export const treasuryRefusal = ({ unavailable }: Refusals): Comparison["unavailable"][number] | undefined =>
  unavailable.find(
    ({ way, refusal }) => way !== "swap" && refusal && !["not_listed", "too_small"].includes(refusal.code),
  );

/**
 * The default limit on the loss of the best quote. It is 1% for a swap while the treasury refuses, because waiting is
 * cheaper, and while an exit pays assets whose last reports the contracts do not use, and which may be false.
 */
export function lossLimit(
  comparison: Refusals & { quotes: Pick<TradeQuote, "stale" | "held">[] },
  { way, distance }: Pick<TradeQuote, "way" | "distance">,
): bigint {
  const isExitInDoubt = comparison.quotes.some(({ stale, held = [] }) => stale.length + held.length > 0);
  const code = treasuryRefusal(comparison)?.refusal?.code;
  // Whoever gets a fair price for a depegged coin should not wait.
  const isFair = distance !== undefined && distance <= WARN_LOSS;
  const shouldWait = code !== undefined && (code !== "below_stable_gate" || !isFair);
  return way === "swap" && (shouldWait || isExitInDoubt) ? WARN_LOSS : MAX_LOSS;
}

/** For a trade that has no quote or loses more than `maxLoss`: whether a smaller amount would go through. */
export const smallerHelps = (comparison: Refusals & { quotes: Figures[] }, maxLoss = MAX_LOSS): boolean =>
  comparison.unavailable.some(({ fits, tooLarge }) => fits || tooLarge) ||
  comparison.quotes.some(({ distance = 0n, impact = 0n }) => impact > 0n && distance - impact < maxLoss);

const proceeds = ({ gets }: TradeQuote) => gets.map(showAmount).join(" and ");
const exitOf = (comparison?: Comparison) => comparison?.quotes.find(({ way }) => way === "exit");

/** Extends the message of a trade's error with what the treasury offers instead. */
export function withAlternatives(error: Error, comparison: Comparison): Error {
  const [fits, exit] = [treasuryRefusal(comparison)?.fits, exitOf(comparison)];
  if (fits) error.message += ` The treasury still takes ${showAmount(fits)}.`;
  if (exit) error.message += ` Mars.exit accepts any loss, and pays ${proceeds(exit)}.`;
  return error;
}

/** A trade would lose more than allowed. Nothing was sent. */
export class PoorPrice extends Error {
  override name = "PoorPrice";
  readonly quote: TradeQuote;
  /** What the treasury still takes, if it refuses the whole amount. */
  readonly fits: AssetAmount | undefined;
  /** What an exit pays for the same USDM. `Mars.exit` accepts any loss. */
  readonly exit: TradeQuote | undefined;

  constructor(quote: TradeQuote, maxLoss: bigint, comparison?: Comparison) {
    const limit = `${formatUnits(lossOf(quote), 2)}%; maxLoss allows ${formatUnits(maxLoss, 2)}%`;
    const { way, refusal, fits } = (comparison && treasuryRefusal(comparison)) ?? {};
    const sentences = [
      `${showAmount(quote.pays)} for ${proceeds(quote)} can lose ${limit}.`,
      ...quote.stale.map(({ key, symbol }) =>
        quote.fixed?.some((each) => each.key === key)
          ? `The price of ${symbol} is only assumed, and has been paused.`
          : `The price of ${symbol} is not current.`,
      ),
      refusal && `The treasury refuses to ${way}: ${refusal.message}.`,
    ];
    super(sentences.filter(Boolean).join(" "));
    this.quote = quote;
    this.fits = fits;
    this.exit = exitOf(comparison);
  }
}
