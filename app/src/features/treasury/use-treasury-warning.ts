import { coverageOf, isUncovered, type Way } from "mars-sdk";
import type { Market } from "mars-sdk/schema/oracle";
import type { Outcome } from "../../actions/exchange";
import { uncoveredText } from "../../actions/price-limits";
import { t } from "../../i18n";
import { formatPrice, inDollars, parseDecimal } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";
import { useBacking } from "./use-backing";

/** In percent. Fees and a lagging average explain this much. */
const MAX_PREMIUM = 102n;

function redemptionWarning({ mint, twap_24h }: Pick<Market, "mint" | "twap_24h">): Outcome["warning"] {
  if (parseDecimal(twap_24h) * 100n <= parseDecimal(mint) * MAX_PREMIUM) return undefined;
  return {
    text: t(
      "XMS has fallen to {now}, but redemptions still value it higher, and the queue can take a day or longer. An exit pays the treasury's assets at once.",
      { now: inDollars(formatPrice(mint)) },
    ),
    severe: false,
  };
}

/** The warning for redeeming any amount now, or for buying USDM, which `way` names as a mint. */
export function useTreasuryWarning(way: Way): Outcome["warning"] {
  const { network } = useApp();
  const asset = network.asset("XMS").id;
  const market = useAnswer(way === "redeem" ? network.query("oracle", { market: { asset } }) : undefined)
    .value?.market;
  const backing = useBacking().value;
  const coverage = backing && coverageOf(backing);
  if (market) return redemptionWarning(market);
  return way === "mint" && isUncovered(coverage)
    ? { text: uncoveredText(coverage), severe: false }
    : undefined;
}
