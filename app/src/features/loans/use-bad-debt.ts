import { allLoans } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import type { Exchange } from "../../actions/exchange";
import { badDebtWarning } from "../../actions/warnings";
import { t } from "../../i18n";
import { useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { checkLoans, untilDust } from "./bad-debt";

/** Makes a lender's form warn of insolvent loans, and wait until they are known. */
export function useBadDebt(market: DateResponse | undefined): Pick<Exchange, "warning" | "missing"> {
  const { network } = useApp();
  const { value, error } = useAnswer(market && untilDust(allLoans(network, market.date)));
  const reserve = useAnswer(market && network.query("fixed-income", { reserve: {} }));
  const prices = usePrices((value?.loans ?? []).map(({ asset }) => network.assetOf(asset))).value;
  if (market === undefined) return {};
  const unchecked = {
    text: t("The loans of this maturity could not be checked for bad debt."),
    severe: false,
  };
  if (prices === undefined || value === undefined)
    return error === undefined ? { missing: t("Loading") } : { warning: unchecked };
  const { bad, unread } = checkLoans(network, market, value, prices);
  if (bad + unread === 0n) return {};
  if (reserve.value === undefined && reserve.error === undefined) return { missing: t("Loading") };
  return { warning: badDebtWarning(bad, reserve.value && BigInt(reserve.value.reserve), unread) };
}
