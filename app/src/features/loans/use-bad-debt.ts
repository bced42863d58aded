import { allDates, allLoans } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import type { Exchange } from "../../actions/exchange";
import { badDebtWarning } from "../../actions/warnings";
import { t } from "../../i18n";
import { useAnswer, useAnswers, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { checkLoans, untilDust } from "./bad-debt";

type Shortfall = { bad: bigint; unread: bigint };

/** Makes a lender's form warn of insolvent loans, and wait until they are known. */
export function useBadDebt(market: DateResponse | undefined): Pick<Exchange, "warning" | "missing"> {
  const own = useShortfall(market ? [market] : []);
  const isShort = typeof own === "object" && own.bad + own.unread > 0n;
  const { network } = useApp();
  const reserve = useAnswer(market && network.query("fixed-income", { reserve: {} }));
  const all = useAnswer(isShort ? allDates(network) : undefined);
  const others = useShortfall(
    all.value?.dates.filter(({ date, debt }) => date !== market?.date && debt !== "0") ?? [],
  );
  if (market === undefined) return {};
  if (own === "failed")
    return {
      warning: { text: t("The loans of this maturity could not be checked for bad debt."), severe: false },
    };
  if (own !== "loading" && !isShort) return {};
  const isPending = [reserve, all].some(({ value, error }) => value === undefined && error === undefined);
  if (own === "loading" || others === "loading" || isPending) return { missing: t("Loading") };
  // A reserve counts as empty unless all claims on it are known.
  if (reserve.value === undefined || all.value === undefined || others === "failed")
    return { warning: badDebtWarning(own.bad, undefined, own.unread) };
  const elsewhere = BigInt(reserve.value.lost) + others.bad + others.unread;
  const held = { amount: BigInt(reserve.value.reserve), elsewhere };
  return { warning: badDebtWarning(own.bad, held, own.unread) };
}

/** The sum of `checkLoans` over some maturities. */
function useShortfall(markets: DateResponse[]): Shortfall | "loading" | "failed" {
  const { network } = useApp();
  const answers = useAnswers(markets.map(({ date }) => untilDust(allLoans(network, date))));
  const loans = answers.flatMap(({ value }) => value?.loans ?? []);
  const prices = usePrices(loans.map(({ asset }) => network.assetOf(asset))).value;
  const sum = { bad: 0n, unread: 0n };
  for (const [at, market] of markets.entries()) {
    const { value, error } = answers[at] ?? {};
    if (prices === undefined || value === undefined) return error === undefined ? "loading" : "failed";
    const { bad, unread } = checkLoans(network, market, value, prices);
    sum.bad += bad;
    sum.unread += unread;
  }
  return sum;
}
