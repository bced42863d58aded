import { appraiseAlone, totalValue } from "mars-sdk";
import type { Outcome, Terms } from "../../actions/exchange";
import { joinWarnings, quoteWarning, valueWarning } from "../../actions/price-limits";
import { dollarValue, unwrapped } from "../../money/dollars";
import { usePrices } from "../../state/use-prices";

/**
 * Adds the warning of a loss to a contract's own simulation, which has no dollar values. Undefined until the oracle
 * has answered, so that nothing is signed before its warning.
 */
export function useValued<T extends Terms & Partial<Outcome>>(terms: T | undefined): T | undefined {
  const pays = unwrapped(terms?.pays ?? []);
  const gets = terms?.deal?.gets ?? unwrapped(terms?.gets ?? []).filter(({ amount }) => amount > 0n);
  const prices = usePrices([...pays, ...gets].map(({ asset }) => asset)).value;
  if (terms === undefined || terms.valued) return terms;
  if (prices === undefined) return undefined;
  const warned = (warning: Terms["warning"]): T => ({
    ...terms,
    warning: joinWarnings(warning, terms.warning),
  });
  if (terms.deal) return warned(quoteWarning(appraiseAlone({ prices }, terms.deal)));
  // The package does not quote liquidity.
  const paid = dollarValue(pays, prices);
  if (paid === undefined) return terms;
  const { value: got = 0n, unpriced } = totalValue(prices, gets);
  const values = gets.map((each) => dollarValue([each], prices));
  return warned(valueWarning(paid, (terms.arbitraged ? afterArbitrage(values) : undefined) ?? got, unpriced));
}

/** The value of a share of a constant-product pool, once its two sides are worth the same. */
const afterArbitrage = ([first, second]: (bigint | undefined)[]): bigint | undefined =>
  first && second ? BigInt(Math.floor(2 * Math.sqrt(Number(first * second)))) : undefined;
