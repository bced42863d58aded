// What backs USDM, at the last reported prices. The treasury's `solvency` counts an asset without a current price as 0.

import type { AssetAmount } from "../amount.js";
import { type Asset, assetKey, type Network } from "../network.js";
import type { Querier } from "../node.js";
import type { AssetEntry, PositionEntry } from "../schema/treasury.js";
import { type LastPrices, oraclePrices, type PriceStatus, reliability, totalValue } from "./prices.js";

export type Reserves = {
  /** The treasury's assets other than XMS, including its share of pools. */
  holdings: AssetAmount[];
  /** The uusdm that they back: the supply without the treasury's share of pools. */
  owed: bigint;
};

export type Backing = Reserves & {
  /** In µUSD, of the holdings that have a price. Undefined if none has. */
  value: bigint | undefined;
  /** The assets that `value` leaves out. */
  unpriced: Asset[];
  /** `value` ÷ `owed` in basis points, rounded down. Undefined if a price is unknown or nothing is owed. */
  coverage: bigint | undefined;
  /** Of the least reliable price. */
  status: PriceStatus;
  /** Of the oldest price, in seconds. */
  age: number;
  /** The assets whose price is assumed. If one loses its peg, `value` and `coverage` do not show it. */
  fixed?: Asset[];
};

/** Takes the treasury's `assets` and `positions`, and the supply of USDM. */
export function reservesOf(
  network: Network,
  assets: AssetEntry[],
  positions: PositionEntry[],
  supply: bigint,
): Reserves {
  const pooled = (key: string, entries: PositionEntry[]) =>
    entries
      .map(({ position, fair }) => BigInt(fair[position.assets.map(assetKey).indexOf(key)] ?? 0))
      .reduce((a, b) => a + b, 0n);
  // Assets paired with XMS back USDM only once their position is being closed.
  const backing = positions.filter(({ position }) => position.kind !== "xms" || position.exit_only);
  const holdings = assets
    .filter(({ level }) => level !== "xms")
    .map(({ asset, decimals, held }) => ({
      asset: network.knownAsset(asset) ?? { ...network.assetOf(asset), decimals },
      amount: BigInt(held) + pooled(assetKey(asset), backing),
    }))
    .filter(({ amount }) => amount > 0n);
  const owed = supply - pooled(network.asset("USDM").key, positions);
  return { holdings, owed: owed > 0n ? owed : 0n };
}

export function backingOf(prices: LastPrices, { holdings, owed }: Reserves): Backing {
  const { value, unpriced } =
    holdings.length > 0 ? totalValue(prices, holdings) : { value: 0n, unpriced: [] };
  const isKnown = value !== undefined && unpriced.length === 0 && owed > 0n;
  const coverage = isKnown ? (value * 10_000n) / owed : undefined;
  const assets = holdings.map(({ asset }) => asset);
  const fixed = assets.filter(({ key }) => prices.get(key)?.fixed);
  return { holdings, owed, value, unpriced, coverage, fixed, ...reliability(prices, assets) };
}

/** In basis points. It is unknown if an asset has no price, and undefined if nothing is owed. */
export type Coverage = bigint | "unknown" | undefined;

export const coverageOf = ({ coverage, unpriced }: Backing): Coverage =>
  unpriced.length > 0 ? "unknown" : coverage;

export async function queryBacking(chain: Querier, network: Network): Promise<Backing> {
  const [{ assets }, { positions }, { usdm_supply }] = await Promise.all([
    chain.query(network.query("treasury", { assets: {} })),
    chain.query(network.query("treasury", { positions: {} })),
    chain.query(network.query("treasury", { solvency: {} })),
  ]);
  const reserves = reservesOf(network, assets, positions, BigInt(usdm_supply));
  const held = reserves.holdings.map(({ asset }) => asset);
  return backingOf(await oraclePrices(chain, network, held), reserves);
}
