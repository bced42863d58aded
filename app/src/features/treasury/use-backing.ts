import { type Backing, backingOf, reservesOf } from "mars-sdk";
import { type Answered, useAnswer, useApp } from "../../state/hooks";
import { usePrices } from "../../state/use-prices";
import { mapAnswer, together } from "../figures/answer";

/** The assets behind USDM, at their last reported prices. */
export function useBacking(): Answered<Backing> {
  const { network } = useApp();
  const reserves = mapAnswer(
    together(
      useAnswer(network.query("treasury", { assets: {} })),
      useAnswer(network.query("treasury", { positions: {} })),
      useAnswer(network.query("treasury", { solvency: {} })),
    ),
    ([{ assets }, { positions }, { usdm_supply }]) =>
      reservesOf(network, assets, positions, BigInt(usdm_supply)),
  );
  const prices = usePrices(reserves.value?.holdings.map(({ asset }) => asset) ?? []);
  return mapAnswer(together(prices, reserves), (both) => backingOf(...both));
}
