import { totalValue, valueExit } from "mars-sdk";
import type { Outcome, Terms } from "../../actions/exchange";
import { caveats, joinWarnings, valueWarning } from "../../actions/price-limits";
import { dollarValue, unwrapped } from "../../money/dollars";
import { useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";

/**
 * Adds the warning of a loss to a contract's own simulation, which has no dollar values. Undefined until the oracle
 * has answered, so that nothing is signed before its warning.
 */
export function useValued<T extends Terms & Partial<Outcome>>(terms: T | undefined): T | undefined {
  const { network } = useApp();
  const pays = unwrapped(terms?.pays ?? []);
  const gets = unwrapped([...(terms?.gets ?? []), ...(terms?.waits ?? [])]).filter(
    ({ amount }) => amount > 0n,
  );
  const prices = usePrices([...pays, ...gets].map(({ asset }) => asset)).value;
  if (terms === undefined || terms.valued) return terms;
  if (prices === undefined) return undefined;
  const paid = dollarValue(pays, prices);
  if (paid === undefined) return terms;
  const { value: got = 0n, unpriced } = totalValue(prices, gets);
  const doubts = terms.exit && caveats(valueExit(prices, network, terms.exit));
  const warnings = [valueWarning(paid, got, unpriced), doubts, terms.warning];
  return { ...terms, warning: warnings.reduce(joinWarnings) };
}
