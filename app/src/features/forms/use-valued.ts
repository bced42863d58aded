import { type AssetAmount, appraiseAlone, type LastPrices, totalValue } from "mars-sdk";
import type { Outcome, Terms } from "../../actions/exchange";
import { joinWarnings, quoteWarning, valueWarning } from "../../actions/price-limits";
import { dollarValue, unwrapped } from "../../money/dollars";
import { usePrices } from "../../state/use-prices";
import { useValues } from "../treasury/use-values";

/**
 * Adds the warning of a loss to a contract's own simulation, which has no dollar values. Undefined until the oracle
 * has answered, so that nothing is signed before its warning.
 */
export function useValued<T extends Terms & Partial<Outcome>>(terms: T | undefined): T | undefined {
  const pays = unwrapped(terms?.pays ?? []);
  const gets = terms?.deal?.gets ?? unwrapped(terms?.gets ?? []).filter(({ amount }) => amount > 0n);
  const assets = [...pays, ...gets].map(({ asset }) => asset);
  // The package appraises USDM at $1. Anything else is valued as its amounts are shown.
  const [reported, values] = [usePrices(assets), useValues(assets)];
  const prices = (terms?.deal ? reported : values).value;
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
  const left = terms.curve && unpriced.length === 0 ? afterArbitrage(terms.curve, gets, prices) : got;
  return warned(valueWarning(paid, left, unpriced));
}

/** The value of a share of a pool once trades have moved it to the oracle's prices, in µUSD. */
function afterArbitrage(curve: Terms["curve"], share: AssetAmount[], prices: LastPrices): bigint {
  const values = share.map((each) => Number(dollarValue([each], prices)));
  if (curve === "constant product")
    return BigInt(Math.floor(2 * Math.sqrt((values[0] ?? 0) * (values[1] ?? 0))));
  // A stable pool fills up with its cheapest coin.
  const usd =
    share.map(({ asset }) => prices.get(asset.key)?.usd ?? 0n).sort((a, b) => Number(a - b))[0] ?? 0n;
  return share.reduce(
    (sum, { asset, amount }) => sum + (amount * usd) / 10n ** BigInt(12 + asset.decimals),
    0n,
  );
}
