// LP tokens, and the assets behind them.

import type { Asset, AssetAmount, Network } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { t } from "../i18n";
import type { Backed } from "../money/dollars";
import { share } from "./raise";

export const sums = (assets: Asset[], amounts: bigint[]): AssetAmount[] =>
  assets.flatMap((asset, at) => (amounts[at] ? [{ asset, amount: amounts[at] }] : []));

/** The LP token of a pool. */
export const shares = (network: Network, pool: PoolResponse): Backed => ({
  id: { cw20: pool.lp_token },
  key: `cw20:${pool.lp_token}`,
  symbol: "LP",
  name: t("LP token of pool {pool}", { pool: pool.pool }),
  decimals: 6,
  backing: (lp) => underlying(network, pool, lp),
});

/** The part of each reserve that belongs to LP tokens. */
export const partOf = ({ reserves, lp_supply }: PoolResponse, lp: bigint) =>
  reserves.map((reserve) => share(BigInt(reserve), lp, BigInt(lp_supply)));

/** The assets behind LP tokens, by default behind all of them. */
export const underlying = (network: Network, pool: PoolResponse, lp = BigInt(pool.lp_supply)) =>
  sums(
    pool.assets.map(({ asset }) => network.assetOf(asset)),
    partOf(pool, lp),
  );
