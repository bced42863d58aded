import { allLoans, type Query } from "mars-sdk";
import type { DateResponse, LoansResponse } from "mars-sdk/schema/fixed-income";
import type { Exchange } from "../../actions/exchange";
import { usdm } from "../../actions/notes";
import { badDebt, badDebtWarning } from "../../actions/warnings";
import { t } from "../../i18n";
import { dollarValue } from "../../money/dollars";
import { useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";

/** Anyone can add loans without debt, by locking dust from many accounts. The app gives up after this many. */
const MAX_DUST = 150;

const isFlooded = ({ loans }: LoansResponse) =>
  loans.filter(({ loan }) => loan.debt === "0").length >= MAX_DUST;

export const untilDust = (query: Query<LoansResponse> | undefined): typeof query =>
  query && {
    ...query,
    more: (value, bytes) => (isFlooded(value) ? undefined : untilDust(query.more?.(value, bytes))),
    shorter: () => untilDust(query.shorter?.()),
  };

/** Makes a lender's form warn of insolvent loans, and wait until they are known. */
export function useBadDebt(market: DateResponse | undefined): Pick<Exchange, "warning" | "missing"> {
  const { network } = useApp();
  const { value, error } = useAnswer(market && untilDust(allLoans(network, market.date)));
  const loans = (value?.loans ?? []).map(({ asset, loan }) => ({
    asset: network.assetOf(asset),
    amount: BigInt(loan.collateral),
    debt: BigInt(loan.debt),
  }));
  const prices = usePrices(loans.map(({ asset }) => asset)).value;
  if (market === undefined) return {};
  const unchecked = {
    text: t("The loans of this maturity could not be checked for bad debt."),
    severe: false,
  };
  if (prices === undefined || value === undefined)
    return error === undefined ? { missing: t("Loading") } : { warning: unchecked };
  const valued = loans.map((loan) => ({ debt: loan.debt, value: dollarValue([loan], prices) }));
  const found = badDebtWarning(badDebt(valued));
  const unread = loans.reduce((rest, { debt }) => rest - debt, BigInt(market.debt));
  if (!isFlooded(value) || unread <= 0n) return { warning: found };
  // Severe, or an insolvent borrower could silence the warning with dust.
  const text = t(
    "This maturity has too many loans to check them all. The unchecked ones owe {amount}, which may be bad debt that you would share.",
    { amount: usdm(unread) },
  );
  return { warning: { text: found ? `${found.text} ${text}` : text, severe: true } };
}
