import { totalValue } from "mars-sdk";
import type { Outcome, Terms } from "../../actions/exchange";
import { joinWarnings, staleWarning, valueWarning } from "../../actions/price-limits";
import { dollarValue, unwrapped } from "../../money/dollars";
import { useLastPrices } from "../figures/worth";

/**
 * Adds the warning of a loss to a contract's own simulation, which has no dollar values. Undefined until the oracle
 * has answered, so that nothing is signed before its warning.
 */
export function useValued<T extends Terms & Partial<Outcome>>(terms: T | undefined): T | undefined {
  const pays = unwrapped(terms?.pays ?? []);
  const gets = unwrapped([...(terms?.gets ?? []), ...(terms?.waits ?? [])]);
  const prices = useLastPrices([...pays, ...gets]);
  if (terms === undefined || terms.valued) return terms;
  if (prices === undefined) return undefined;
  const paid = dollarValue(pays, prices);
  if (paid === undefined) return terms;
  const { value: got = 0n, unpriced } = totalValue(prices, gets);
  const stale = terms.exits ? gets.map(({ asset }) => asset).filter(({ key }) => prices.get(key)?.stale) : [];
  const warnings = [valueWarning(paid, got, unpriced), staleWarning(stale), terms.warning];
  return { ...terms, warning: warnings.reduce(joinWarnings) };
}
