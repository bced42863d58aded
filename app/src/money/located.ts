// The same asset on different chains: "USDC on Noble".

import { type Asset, assetKey, type Channel, type Network, type NetworkFile } from "mars-sdk";
import { t } from "../i18n";
import type { Backed } from "./dollars";

/** An asset that names its chain, as those of a form that spans chains do. */
export type Located = Asset & { chain: { name: string; file: NetworkFile } };

/** An asset of this chain, `local`, at the far end of `channel`. Its `id` is its denom there. */
export type Foreign = Located & Backed & { local: Asset; channel: Channel };

export const isForeign = (asset: Asset | undefined): asset is Foreign =>
  asset !== undefined && "local" in asset;
export const localOf = (asset: Asset): Asset => (isForeign(asset) ? asset.local : asset);
/** A chain outside Cosmos has no `file`. */
export const chainOf = (asset: (Asset & { chain?: { name: string; file?: NetworkFile } }) | undefined) =>
  asset?.chain;

/** The key by which the asset's own chain knows it, for example as a fee coin. */
export const ownKey = (asset: Asset): string => (isForeign(asset) ? assetKey(asset.id) : asset.key);

/** The asset's denom, if it pays fees on this network. */
export const feeDenom = (network: Network, asset: Asset): string | undefined =>
  network.feeCoins.find(({ denom }) => network.assetOfCoin(denom).key === ownKey(asset))?.denom;

export const labelOf = (asset: Asset): string =>
  isForeign(asset)
    ? t("{symbol} on {chain}", { symbol: asset.symbol, chain: asset.chain.name })
    : asset.symbol;

/** The asset's name in a link: `USDC`, or `USDC@noble-1`. */
export const linkName = (asset: Asset): string =>
  isForeign(asset) ? `${asset.symbol}@${asset.chain.file.chain_id}` : asset.symbol;

export const sendLink = (asset: Asset): string => `/send?pay=${encodeURIComponent(linkName(asset))}`;

/** Whether forms may offer assets on other chains. */
export const tradesRemotely = (network: Network): boolean =>
  network.has("gateway") && Boolean(network.file.mars.chains?.length);

/** The form that sells USDM for dollars on the chain that issues them. */
export const sellLink = (network: Network): string =>
  tradesRemotely(network) ? "/gateway?pay=USDM" : "/swap?pay=USDM&get=USDC";
