import { allDates, allLoans } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import type { Exchange } from "../../actions/exchange";
import { badDebtWarning } from "../../actions/warnings";
import { t } from "../../i18n";
import { max } from "../../money/amount";
import { useAnswer, useAnswers, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { checkLoans, untilDust } from "./bad-debt";

type Shortfall = { bad: bigint; unread: bigint };
/** `uncovered` is the bad debt that the loss reserve would leave to the lenders. */
type BadDebt = Pick<Exchange, "warning" | "missing"> & { uncovered?: bigint };

const total = (found: Shortfall | string) => (typeof found === "object" ? found.bad + found.unread : 0n);

/** Makes a lender's form warn of insolvent loans, and wait until they are known. */
export const useBadDebt = (market: DateResponse | undefined): BadDebt =>
  useBadDebts(market ? [market] : [])[0] ?? {};

/** What insolvent loans mean for the lenders of each maturity. */
export function useBadDebts(markets: DateResponse[]): BadDebt[] {
  const { network } = useApp();
  const found = useShortfalls(markets);
  const reserve = useAnswer(markets.length > 0 ? network.query("fixed-income", { reserve: {} }) : undefined);
  const all = useAnswer(found.some(total) ? allDates(network) : undefined);
  const owing = all.value?.dates.filter(({ debt }) => debt !== "0") ?? [];
  const everywhere = useShortfalls(owing);
  const isPending = [reserve, all].some(({ value, error }) => value === undefined && error === undefined);
  return found.map((own, at) => {
    if (own === "failed")
      return {
        warning: { text: t("The loans of this maturity could not be checked for bad debt."), severe: false },
      };
    if (own !== "loading" && total(own) === 0n) return {};
    const others = everywhere.filter((_, other) => owing[other]?.date !== markets[at]?.date);
    if (own === "loading" || others.includes("loading") || isPending) return { missing: t("Loading") };
    // A reserve counts as empty unless all claims on it are known.
    if (reserve.value === undefined || all.value === undefined || others.includes("failed"))
      return { warning: badDebtWarning(own.bad, undefined, own.unread), uncovered: own.bad };
    const amount = BigInt(reserve.value.reserve);
    const elsewhere = others.reduce((sum, each) => sum + total(each), BigInt(reserve.value.lost));
    return {
      warning: badDebtWarning(own.bad, { amount, elsewhere }, own.unread),
      uncovered: max(0n, own.bad - max(0n, amount - elsewhere)),
    };
  });
}

/** `checkLoans` for each maturity. */
function useShortfalls(markets: DateResponse[]): (Shortfall | "loading" | "failed")[] {
  const { network } = useApp();
  const answers = useAnswers(markets.map(({ date }) => untilDust(allLoans(network, date))));
  const loans = answers.flatMap(({ value }) => value?.loans ?? []);
  const prices = usePrices(loans.map(({ asset }) => network.assetOf(asset))).value;
  return markets.map((market, at) => {
    const { value, error } = answers[at] ?? {};
    if (prices === undefined || value === undefined) return error === undefined ? "loading" : "failed";
    return checkLoans(network, market, value, prices);
  });
}
