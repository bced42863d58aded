import { type Asset, allPools, type Prices } from "mars-sdk";
import { mapAnswer, together } from "../features/figures/answer";
import { inDollars, oraclePrice, usdmMarket } from "../money/dollars";
import { type Answered, useAnswer, useAnswers, useApp } from "./hooks";

/** The oracle's prices, and that of USDM in its pool. */
export function usePrices(): Answered<Prices> {
  const { network } = useApp();
  const pools = useAnswer(allPools(network));
  const quoted = useAnswers(network.assets.map(({ id }) => oraclePrice(network, id)));
  return mapAnswer(together(pools, ...quoted), ([{ pools }, ...found]) => {
    const prices: Prices = new Map();
    const put = ({ key, decimals }: Asset, usd: bigint | undefined) =>
      usd !== undefined && prices.set(key, { usd, decimals });
    for (const [at, asset] of network.assets.entries()) put(asset, found[at]?.dollars);
    const market = usdmMarket(network, pools);
    if (market) put(network.asset("USDM"), inDollars(market.price, prices.get(market.quote.key)?.usd));
    return prices;
  });
}
