import type { Way } from "mars-sdk";
import type { Outcome } from "../../actions/exchange";
import { coverageWarning, redemptionWarning } from "../../actions/warnings";
import { useAnswer, useApp } from "../../state/hooks";

/** The warning for minting or redeeming any amount now. */
export function useTreasuryWarning(way: Way): Outcome["warning"] {
  const { network } = useApp();
  const asset = network.asset("XMS").id;
  const market = useAnswer(way === "redeem" ? network.query("oracle", { market: { asset } }) : undefined)
    .value?.market;
  const solvency = useAnswer(way === "mint" ? network.query("treasury", { solvency: {} }) : undefined).value;
  if (market) return redemptionWarning(market);
  return solvency?.coverage && solvency.unpriced.length === 0
    ? coverageWarning(BigInt(solvency.coverage))
    : undefined;
}
