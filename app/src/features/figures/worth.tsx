import { type AssetAmount, isStale, type Prices } from "mars-sdk";
import { formatDollars, parseDecimal } from "../../money/amount";
import { dollarValue, unwrapped } from "../../money/dollars";
import { useAnswers, useApp } from "../../state/hooks";

/** The prices of amounts, once the oracle has answered. As in the package's quotes, a late price counts, and USDM is $1. */
export function useLastPrices(amounts: AssetAmount[]): Prices | undefined {
  const app = useApp();
  const { network, live } = app.home ?? app;
  // On another chain, the same asset has another denom.
  const known = amounts.flatMap(({ asset }) => {
    const here = network.assets.find(({ key, symbol }) =>
      app.home ? symbol === asset.symbol : key === asset.key,
    );
    return here && network.has("oracle") ? { key: asset.key, here } : [];
  });
  const quotes = useAnswers(
    known.map(({ here }) => network.query("oracle", { inspect: { asset: here.id } })),
    live,
  );
  const prices: Prices = new Map();
  for (const [at, { key, here }] of known.entries()) {
    const [found, { decimals }] = [quotes[at]?.value, here];
    if (here.symbol === "USDM") prices.set(key, { usd: parseDecimal("1"), decimals });
    else if (found?.price)
      prices.set(key, { usd: parseDecimal(found.price.median), decimals, stale: isStale(found) });
    else if (found === undefined && quotes[at]?.error === undefined) return undefined;
  }
  return prices;
}

/** The value of amounts in dollars; empty without a price. */
export function Worth({ of }: { of: AssetAmount[] }) {
  const amounts = unwrapped(of);
  const prices = useLastPrices(amounts);
  const value = prices && amounts.length > 0 ? dollarValue(amounts, prices) : undefined;
  return <span className="worth">{value === undefined ? "" : formatDollars(value)}</span>;
}
