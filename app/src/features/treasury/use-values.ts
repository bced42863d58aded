import { type Asset, type LastPrices, USDM_PRICE } from "mars-sdk";
import { type Answered, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer } from "../figures/answer";
import { useBacking } from "./use-backing";
import { isShort, PAR } from "./use-payout";

/**
 * The prices for what people hold and get. They are the oracle's, except that USDM counts as its backing while that is
 * short. At $1, buying it with a coin that has fallen would look like a gain. An exit may pay more, but not to everybody.
 */
export function useValues(assets?: Asset[]): Answered<LastPrices> {
  const { network } = useApp();
  const usdm = (assets ?? network.assets).filter(({ symbol }) => symbol === "USDM");
  const coverage = useBacking(usdm.length > 0).value?.coverage;
  const prices = usePrices(assets);
  if (coverage === undefined || !isShort(coverage)) return prices;
  const usd = (USDM_PRICE.usd * coverage) / PAR;
  const lowered = usdm.map(({ key }) => [key, { ...USDM_PRICE, usd, low: usd }] as const);
  return mapAnswer(prices, (all) => new Map([...all, ...lowered]));
}
