import { t } from "../i18n";
import { max } from "../money/amount";
import type { Losses, Terms } from "./exchange";

/** An amount counts as changed when it moves by more than one part in this many. Interest accrues with every block. */
const NOTICEABLE = 1_000n;

const assetsOf = ({ pays, gets }: Terms): string => [...pays, ...gets].map(({ asset }) => asset.key).join();
const kindsOfLoss = ({ warning }: Terms): string[] => Object.keys(warning?.losses ?? {});
const amountsOf = ({ pays, gets, quoted = [] }: Terms): bigint[] => [
  ...[...pays, ...gets].map(({ amount }) => amount),
  ...quoted,
];

/** Whether `warning` needs no consent beyond that given to `accepted`. */
export const isCovered = (warning: Terms["warning"], accepted: Terms["warning"]): boolean =>
  !warning?.severe ||
  (accepted?.severe === true &&
    Object.entries(warning.losses ?? {}).every(
      ([kind, loss]) => loss <= (accepted.losses?.[kind as keyof Losses] ?? 0n) + 10_000n / NOTICEABLE,
    ));

/** Whether somebody who reviewed `shown` should see `current` before signing. */
export function isRequoted(shown: Terms, current: Terms): boolean {
  const now = amountsOf(current);
  const moved = amountsOf(shown).some((before, at) => {
    const change = (now[at] ?? 0n) - before;
    return (shown.accrues ? -change : max(change, -change)) > max(before / NOTICEABLE, 1n);
  });
  const graver = shown.warning ? !isCovered(current.warning, shown.warning) : current.warning !== undefined;
  const hasNewLoss = kindsOfLoss(current).some((kind) => !kindsOfLoss(shown).includes(kind));
  return (
    moved || shown.order !== current.order || assetsOf(shown) !== assetsOf(current) || graver || hasNewLoss
  );
}

export const isArrival = ({ name }: { name: string }): boolean => name === t("Arrives");
export const mayStrand = ({ warning }: Terms): boolean => warning?.losses?.stranded !== undefined;

/** How bad the news of an escrow is: none, not checked, a doubt about it, or a freeze. */
const gravity = (terms: Terms): number =>
  [terms.unchecked, mayStrand(terms), terms.warning?.losses?.frozen].findLastIndex(Boolean);

/**
 * Adds to a review what the checks of an escrow have found since, and leaves its figures alone. It takes only worse
 * news, so that a node that keeps changing its answer interrupts the review at most twice.
 */
export function withEscrowNews<T extends Terms>(shown: T, current: Terms): T {
  if (gravity(current) <= gravity(shown)) return shown;
  return {
    ...shown,
    facts: shown.facts.map((fact) => (isArrival(fact) && current.facts.find(isArrival)) || fact),
    unchecked: current.unchecked,
    warning: mayStrand(current) ? current.warning : shown.warning,
  };
}
