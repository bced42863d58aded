import { allLoans } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import type { Exchange } from "../../actions/exchange";
import { badDebt, badDebtWarning } from "../../actions/warnings";
import { t } from "../../i18n";
import { dollarValue } from "../../money/dollars";
import { useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";

/** Makes a lender's form warn of insolvent loans, and wait until they are known. */
export function useBadDebt(market: DateResponse | undefined): Pick<Exchange, "warning" | "missing"> {
  const { network } = useApp();
  const { value, error } = useAnswer(market && allLoans(network, market.date));
  const loans = (value?.loans ?? []).map(({ asset, loan }) => ({
    asset: network.assetOf(asset),
    amount: BigInt(loan.collateral),
    debt: BigInt(loan.debt),
  }));
  const prices = usePrices(loans.map(({ asset }) => asset)).value;
  if (market === undefined) return {};
  if (prices === undefined || value === undefined) {
    if (error === undefined) return { missing: t("Loading") };
    const text = t("The loans of this maturity could not be checked for bad debt.");
    return { warning: { text, severe: false } };
  }
  const valued = loans.map((loan) => ({ debt: loan.debt, value: dollarValue([loan], prices) }));
  return { warning: badDebtWarning(badDebt(valued)) };
}
