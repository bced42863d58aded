// Reads the notation of tests/vectors.

import { type Asset, type AssetAmount, type LastPrice, type LastPrices, parseUnits } from "../src/index.js";
import { network } from "./network.js";

type ByDenom<T> = Record<string, T | undefined>;
type Priced = {
  prices: ByDenom<(string | number)[]>;
  status?: ByDenom<string> | undefined;
  age?: ByDenom<number> | undefined;
};

export const asset = (denom: string): Asset =>
  ["usdm", "xms"].includes(denom) ? network.asset(denom.toUpperCase()) : network.assetOf({ native: denom });

export const amount = ([denom = "", units = ""]: string[]): AssetAmount => ({
  asset: asset(denom),
  amount: BigInt(units),
});

export const price = (it: {
  usd: string;
  low: string;
  decimals: number;
  age: number;
  status: string;
}): LastPrice => ({
  ...it,
  usd: parseUnits(it.usd, 18),
  low: parseUnits(it.low, 18),
  status: it.status as LastPrice["status"],
  stale: ["stale", "paused"].includes(it.status),
});

export const pricesOf = ({ prices, status, age }: Priced): LastPrices =>
  new Map(
    Object.entries(prices).map(([denom, [decimals, usd] = [0, ""]]) => [
      asset(denom).key,
      price({
        usd: `${usd}`,
        low: `${usd}`,
        decimals: Number(decimals),
        age: age?.[denom] ?? 0,
        status: status?.[denom] ?? "current",
      }),
    ]),
  );
