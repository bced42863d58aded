// The channels to other chains, and the names that coins get by crossing them.

import { sha256 } from "@noble/hashes/sha2.js";
import {
  type Asset,
  type Channel,
  type ConnectedChain,
  type End,
  type NetworkFile,
  TRANSFER_PORT,
} from "mars-sdk";
import { toHex } from "mars-sdk/wire";

/** Time for a transfer to arrive, seconds. After that it is refunded. */
export const RELAY_TIME = 1_800;

export const turned = ({ here, there }: Channel): Channel => ({ here: there, there: here });

export const carriesCoins = ({ here, there }: Channel): boolean =>
  here.port === TRANSFER_PORT && there.port === TRANSFER_PORT;

/** The coin that stands for an asset of another chain. `here`: the end of the channel over which it came. */
export function voucher({ port, channel }: End, base: string): string {
  const path = new TextEncoder().encode(`${port}/${channel}/${base}`);
  return `ibc/${toHex(sha256(path)).toUpperCase()}`;
}

/** The coin in which an asset leaves through a port; undefined if it leaves as a token, over the bridge. */
export const coinAt = ({ id, coin }: Asset, port: string) =>
  "native" in id ? id.native : port === TRANSFER_PORT ? coin : undefined;

/** An asset of the chain at the other end of a channel, as it is on this end. */
export function voucherOf(asset: Asset, { here, there }: Channel): Asset {
  const native = voucher(here, coinAt(asset, there.port) ?? asset.key);
  const { symbol, name, decimals } = asset;
  return { id: { native }, key: `native:${native}`, symbol, name, decimals };
}

/**
 * Anyone can open a channel from a chain that claims another's id, and keep the coins that are sent over it.
 *
 * Keeps the transfer channels that the network file lists, or that its assets `came` over. A devnet keeps the others
 * too, after those. The bridge's channels stay, because it uses only those that the DAO has listed.
 */
export function trusted(file: NetworkFile, chains: ConnectedChain[], came: string[]): ConnectedChain[] {
  const known = [...came, ...(file.mars.channels ?? [])];
  const isKnown = ({ here }: Channel) => here.port !== TRANSFER_PORT || known.includes(here.channel);
  return chains.flatMap((chain) => {
    const others = file.network_type === "devnet" ? chain.channels.filter((each) => !isKnown(each)) : [];
    const channels = [...chain.channels.filter(isKnown), ...others];
    return channels.length > 0 ? { ...chain, channels } : [];
  });
}
