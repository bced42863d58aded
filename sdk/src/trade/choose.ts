// The limits on a quote's loss, and the choice among quotes under them.

import type { Appraised } from "./appraise.js";
import type { Unavailable } from "./compare.js";
import { type Figures, WARN_LOSS } from "./loss.js";
import type { Way } from "./ways.js";

/** The default limit on a loss, in basis points. */
export const MAX_LOSS = 500n;
/** The default limit for a swap that the client chose, while `shouldWait`. */
const MAX_HASTY_LOSS = 100n;
/** The default limit for an exit that forfeits assets. */
const MAX_FORFEIT = 50n;
const ANY_LOSS = 10_000n;

export type Policy = {
  /** Default: "trade". A payment cannot wait for the treasury, and a plain exit has no default limit. */
  purpose?: "trade" | "payment" | "exit";
  /** Replaces the default limit of every way. */
  maxLoss?: bigint | undefined;
  /** The only way to consider. */
  way?: Way | undefined;
};

/** The quotes of one trade or payment, the best first. */
export type Ways<Q> = { quotes: Q[]; unavailable: Unavailable[] };

type Refusals = { unavailable: Unavailable[] };
type Doubts = Pick<Figures, "stale" | "held"> & Partial<Pick<Figures, "way" | "unpriced">>;

/** The treasury's way that would normally take this trade, if it refuses for now. */
export const treasuryRefusal = ({ unavailable }: Refusals): Unavailable | undefined =>
  unavailable.find(
    ({ way, refusal }) => way !== "swap" && refusal && !["not_listed", "too_small"].includes(refusal.code),
  );

/** Whether the treasury may be cheaper than a swap: it refuses for now, or its exit is valued at doubtful prices. */
function shouldWait(ways: Ways<Doubts>, distance: bigint | undefined): boolean {
  const isExitInDoubt = ways.quotes.some(
    ({ way = "exit", stale, held = [], unpriced = [] }) =>
      way === "exit" && stale.length + held.length + unpriced.length > 0,
  );
  const code = treasuryRefusal(ways)?.refusal?.code;
  // Whoever gets a fair price for a depegged coin should not wait.
  const isFair = distance !== undefined && distance <= WARN_LOSS;
  return isExitInDoubt || (code !== undefined && (code !== "below_stable_gate" || !isFair));
}

/** The most that one of the quotes may lose, in basis points. */
export function lossLimit(
  ways: Ways<Doubts>,
  quote: Pick<Figures, "way" | "distance" | "forfeits">,
  { purpose = "trade", maxLoss, way }: Policy = {},
): bigint {
  if (maxLoss !== undefined || purpose === "exit") return maxLoss ?? ANY_LOSS;
  if (quote.forfeits?.length) return MAX_FORFEIT;
  const mayWait = purpose === "trade" && !way && quote.way === "swap";
  return mayWait && shouldWait(ways, quote.distance) ? MAX_HASTY_LOSS : MAX_LOSS;
}

/** The best way that passes its own limit, or else the best. Undefined if no way pays the wanted asset. */
export function chooseWay<Q extends Appraised>(
  ways: Ways<Q>,
  policy: Policy,
): { quote: Q; limit: bigint; passes: boolean } | undefined {
  const judged = ways.quotes
    .filter(({ way, otherAssets }) => (policy.way === undefined ? !otherAssets : way === policy.way))
    .map((quote) => {
      const limit = lossLimit(ways, quote, policy);
      return { quote, limit, passes: quote.loss <= limit };
    });
  return judged.find(({ passes }) => passes) ?? judged[0];
}

/** For a client that can ask its user. It also asks before trading something of value for nothing that has a price. */
export const needsConsent = ({ loss, paysValue, getsValue }: Appraised, limit = MAX_LOSS): boolean =>
  loss > limit || (Boolean(paysValue) && getsValue === undefined);

/** For a trade that has no quote or loses more than `maxLoss`: whether a smaller amount would go through. */
export const smallerHelps = (comparison: Ways<Figures>, maxLoss = MAX_LOSS): boolean =>
  comparison.unavailable.some(({ fits, tooLarge }) => fits || tooLarge) ||
  comparison.quotes.some(({ distance = 0n, impact = 0n }) => impact > 0n && distance - impact < maxLoss);
