import type { Way } from "mars-sdk";
import type { Outcome } from "../../actions/exchange";
import { coverageWarning, redemptionWarning } from "../../actions/warnings";
import { useAnswer, useApp } from "../../state/hooks";
import { useBacking } from "./use-backing";

/** The warning for minting or redeeming any amount now. */
export function useTreasuryWarning(way: Way): Outcome["warning"] {
  const { network } = useApp();
  const asset = network.asset("XMS").id;
  const market = useAnswer(way === "redeem" ? network.query("oracle", { market: { asset } }) : undefined)
    .value?.market;
  const coverage = useBacking().value?.coverage;
  if (market) return redemptionWarning(market);
  return way === "mint" && coverage !== undefined ? coverageWarning(coverage) : undefined;
}
