// What assets are worth. Prices are dollars per whole token in units of 10^-18; values are millionths of a dollar.

import type { Asset, AssetAmount, Network, Prices } from "mars-sdk";
import { assetKey, totalValue } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { parseDecimal } from "./amount";

/** A token without a price of its own, which is worth the assets behind it. */
export type Backed = Asset & { backing(amount: bigint): AssetAmount[] };

const isBacked = (asset: Asset): asset is Backed => "backing" in asset;

/** The same amounts, in assets that the oracle may have a price for. */
export const unwrapped = (amounts: AssetAmount[]): AssetAmount[] =>
  amounts.flatMap((each) => (isBacked(each.asset) ? each.asset.backing(each.amount) : each));

/** The value of the amounts that have a price. A debt in USDM counts in full, whatever backs USDM. */
export function netValue(amounts: AssetAmount[], prices: Prices): ReturnType<typeof totalValue> {
  const debts = amounts.filter(({ asset, amount }) => amount < 0n && asset.symbol === "USDM");
  const rest = amounts.filter((each) => !debts.includes(each));
  const { value, unpriced } = totalValue(prices, rest);
  return { value: debts.reduce((sum, { amount }) => (sum ?? 0n) + amount, value), unpriced };
}

/** The value of amounts, unless one of them has no price. */
export function dollarValue(amounts: AssetAmount[], prices: Prices): bigint | undefined {
  const held = amounts.filter(({ amount }) => amount !== 0n);
  const { value = 0n, unpriced } = netValue(held, prices);
  return unpriced.length === 0 ? value : undefined;
}

/** What USDM trades at in its stable pool, counted in the pool's other asset. Only the DAO creates stable pools. */
export function usdmMarket(network: Network, pools: PoolResponse[]) {
  const usdm = network.asset("USDM").key;
  for (const {
    pool,
    kind,
    assets: [base, quote],
    prices: [price],
  } of pools) {
    if ("stable" in kind && base && quote && price && assetKey(base.asset) === usdm)
      return { pool, quote: network.assetOf(quote.asset), price: parseDecimal(price.low) };
  }
  return undefined;
}
