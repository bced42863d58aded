import { type Asset, type LastPrices, USDM_PRICE } from "mars-sdk";
import { type Answered, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer } from "../figures/answer";
import { useBacking } from "./use-backing";
import { isShort, PAR } from "./use-payout";

/**
 * The prices for what people hold and get. They are the oracle's, except that USDM counts as its backing while that is
 * short. At $1, buying it with a coin that has fallen would look like a gain. An exit may pay more, but not to everybody.
 * Holdings without a price count as nothing, and USDM has no price if none of its backing is known.
 */
export function useValues(assets?: Asset[]): Answered<LastPrices> {
  const { network } = useApp();
  const usdm = (assets ?? network.assets).filter(({ symbol }) => symbol === "USDM");
  const { value: backing, error } = useBacking(usdm.length > 0);
  const prices = usePrices(assets);
  if (usdm.length === 0 || backing?.owed === 0n) return prices;
  if (backing === undefined && error === undefined) return {};
  const coverage = backing?.value === undefined ? undefined : (backing.value * PAR) / backing.owed;
  if (!isShort(coverage)) return prices;
  return mapAnswer(prices, (all) => {
    const values = new Map(all);
    const usd = (USDM_PRICE.usd * (coverage ?? 0n)) / PAR;
    for (const { key } of usdm)
      if (coverage === undefined) values.delete(key);
      else values.set(key, { ...USDM_PRICE, usd, low: usd });
    return values;
  });
}
