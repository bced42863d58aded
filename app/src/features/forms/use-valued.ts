import type { Outcome } from "../../actions/exchange";
import { joinWarnings, valueWarning } from "../../actions/price-limits";
import { useWorth } from "../figures/worth";

/** Adds a warning to a trade that returns much less than it takes, at the oracle's prices. */
export function useValued(outcome: Outcome | undefined): Outcome | undefined {
  const paid = useWorth(outcome?.pays ?? []);
  const got = useWorth([...(outcome?.gets ?? []), ...(outcome?.waits ?? [])]);
  if (outcome === undefined || paid === undefined || got === undefined) return outcome;
  return { ...outcome, warning: joinWarnings(valueWarning(paid, got), outcome.warning) };
}
