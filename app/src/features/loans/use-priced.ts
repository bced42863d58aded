import type { Params } from "mars-sdk/schema/fixed-income";
import type { Priced } from "../../actions/loan-health";
import { termsOf } from "../../actions/loan-health";
import { parseDecimal } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";

/** The assets that are accepted as collateral on these terms, with their prices. */
export function usePriced(params: Params): Priced[] | undefined {
  const { network } = useApp();
  const collateral = useAnswer(network.query("fixed-income", { collateral: {} })).value?.collateral;
  const assets = collateral?.map(({ asset }) => asset);
  const prices = useAnswer(assets && network.query("oracle", { prices: { assets } })).value?.prices;
  const found = collateral?.flatMap((entry, at): Priced[] => {
    const terms = termsOf(params, entry);
    const price = parseDecimal(prices?.[at]?.price?.band.low ?? "0");
    return terms ? [{ asset: network.assetOf(entry.asset), terms, price, open: entry.open }] : [];
  });
  return prices && found;
}
