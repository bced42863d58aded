import { type Asset, type LastPrices, lastPrice, USDM_PRICE } from "mars-sdk";
import { type Answered, useAnswers, useApp } from "./hooks";

/** The last reported prices of these assets, or of all, once the oracle has answered. An unknown price has no entry. */
export function usePrices(assets?: Asset[]): Answered<LastPrices> {
  const app = useApp();
  const { network, live } = app.home ?? app;
  const prices: LastPrices = new Map();
  const wanted = new Map<string, Asset>();
  for (const { key, symbol } of assets ?? app.network.assets) {
    // On another chain, the same asset has another denom.
    const here = network.assets.find((each) => (app.home ? each.symbol === symbol : each.key === key));
    if (here?.symbol === "USDM") prices.set(key, USDM_PRICE);
    else if (here && network.has("oracle")) wanted.set(key, here);
  }
  const answers = useAnswers(
    [...wanted.values()].map((asset) => lastPrice(network, asset)),
    live,
  );
  for (const [at, key] of [...wanted.keys()].entries()) {
    const { value, error } = answers[at] ?? {};
    if (value?.price) prices.set(key, value.price);
    else if (value === undefined && error === undefined) return {};
  }
  return { value: prices };
}
