import { allPools } from "mars-sdk";
import { mapAnswer, together } from "../features/figures/answer";
import { inDollars, oraclePrice, type Prices, usdmMarket } from "../money/dollars";
import { type Answered, useAnswer, useAnswers, useApp } from "./hooks";

/** The oracle's prices, and that of USDM in its pool. */
export function usePrices(): Answered<Prices> {
  const { network } = useApp();
  const pools = useAnswer(allPools(network));
  const quoted = useAnswers(network.assets.map(({ id }) => oraclePrice(network, id)));
  return mapAnswer(together(pools, ...quoted), ([{ pools }, ...found]) => {
    const prices: Prices = new Map();
    const put = (key: string, price: bigint | undefined) => price !== undefined && prices.set(key, price);
    for (const [at, { key }] of network.assets.entries()) put(key, found[at]?.dollars);
    const market = usdmMarket(network, pools);
    if (market) put(network.asset("USDM").key, inDollars(market.price, prices.get(market.quote.key)));
    return prices;
  });
}
