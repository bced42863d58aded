// What assets are worth. Prices are dollars per whole token in units of 10^-18; values are millionths of a dollar.

import { type AssetAmount, type AssetId, assetKey, mapQuery, type Network } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { parseDecimal } from "./amount";

/** By the key of the asset. An asset without a current price is absent. */
export type Prices = Map<string, bigint>;

/** The value of amounts, unless one of them has no price. */
export function dollarValue(amounts: AssetAmount[], prices: Prices): bigint | undefined {
  let sum = 0n;
  for (const { asset, amount } of amounts) {
    const price = amount === 0n ? 0n : prices.get(asset.key);
    if (price === undefined) return undefined;
    sum += (amount * price) / 10n ** BigInt(asset.decimals + 12);
  }
  return sum;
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

/** A price in another asset as a price in dollars. */
export const inDollars = (price: bigint, quotePrice: bigint | undefined) =>
  quotePrice === undefined ? undefined : (price * quotePrice) / 10n ** 18n;

/** The oracle's price of an asset, if it has a current one. */
export const oraclePrice = (network: Network, asset: AssetId) =>
  mapQuery(network.query("oracle", { prices: { assets: [asset] } }), ({ prices: [found] }) => ({
    dollars: found?.price ? parseDecimal(found.price.median) : undefined,
  }));
