import type { Outcome, Terms } from "../../actions/exchange";
import { joinWarnings, valueWarning } from "../../actions/price-limits";
import { dollarValue } from "../../money/dollars";
import { useLastPrices, useWorth } from "../figures/worth";

/** Adds the warning of a loss to a contract's own simulation, which has no dollar values. */
export function useValued<T extends Terms & Partial<Outcome>>(terms: T | undefined): T | undefined {
  const gets = [...(terms?.gets ?? []), ...(terms?.waits ?? [])];
  const [paid, prices] = [useWorth(terms?.pays ?? []), useLastPrices(gets)];
  if (terms === undefined || terms.valued || paid === undefined || prices === undefined) return terms;
  const got = gets.reduce((sum, part) => sum + (dollarValue([part], prices) ?? 0n), 0n);
  const unpriced = gets.filter((part) => dollarValue([part], prices) === undefined).map(({ asset }) => asset);
  return { ...terms, warning: joinWarnings(valueWarning(paid, got, unpriced), terms.warning) };
}
