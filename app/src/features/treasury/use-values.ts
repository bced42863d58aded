import { type Asset, type LastPrices, USDM_PRICE } from "mars-sdk";
import { max, min } from "../../money/amount";
import { type Answered, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer } from "../figures/answer";
import { useBacking } from "./use-backing";
import { isShort, PAR, usePayout } from "./use-payout";

/**
 * The prices for what people hold, pay and get. They are the oracle's, except that USDM counts as what it cashes out
 * for while its backing is short. At $1, buying it with a coin that has fallen would look like a gain.
 */
export function useValues(assets?: Asset[]): Answered<LastPrices> {
  const { network } = useApp();
  const usdm = (assets ?? network.assets).filter(({ symbol }) => symbol === "USDM");
  const coverage = useBacking(usdm.length > 0).value?.coverage;
  const isUncovered = coverage !== undefined && isShort(coverage);
  const rate = usePayout(isUncovered).value?.rate;
  const prices = usePrices(assets);
  if (!isUncovered) return prices;
  const usd = (USDM_PRICE.usd * min(PAR, max(coverage, rate ?? 0n))) / PAR;
  const lowered = usdm.map(({ key }) => [key, { ...USDM_PRICE, usd, low: usd }] as const);
  return mapAnswer(prices, (all) => new Map([...all, ...lowered]));
}
