import type { Outcome } from "../../actions/exchange";
import { joinWarnings, valueWarning } from "../../actions/price-limits";
import { useWorth } from "../figures/worth";

/** Adds the warning of a loss to a contract's own simulation, which has no dollar values. */
export function useValued(outcome: Outcome | undefined): Outcome | undefined {
  const paid = useWorth(outcome?.pays ?? []);
  const got = useWorth([...(outcome?.gets ?? []), ...(outcome?.waits ?? [])]);
  if (outcome === undefined || outcome.valued || paid === undefined || got === undefined) return outcome;
  return { ...outcome, warning: joinWarnings(valueWarning(paid, got), outcome.warning) };
}
