// Addresses on this chain and on others.

import { fromBech32, toBech32 } from "@cosmjs/encoding";
import type { Network, NetworkFile } from "mars-sdk";

/** The prefixes of the best-known chains, for network files that do not describe them. */
const PREFIXES = new Map([
  ["cosmoshub-4", "cosmos"],
  ["injective-1", "inj"],
  ["neutron-1", "neutron"],
  ["noble-1", "noble"],
  ["osmosis-1", "osmo"],
]);

export const prefixOf = ({ file }: Network, chainId: string): string | undefined =>
  [file, ...(file.mars.chains ?? [])].find(({ chain_id }) => chain_id === chainId)?.bech32_prefix ??
  PREFIXES.get(chainId);

/** The longest address that Bech32 allows. */
const MAX_ADDRESS = 90;

/** Whether a text is an address, of a chain with this prefix if it is known. */
export function isAddressOf(text: string, prefix: string | undefined): boolean {
  try {
    const address = fromBech32(text, MAX_ADDRESS);
    return (prefix === undefined || address.prefix === prefix) && [20, 32].includes(address.data.length);
  } catch {
    return false;
  }
}

type KeyScheme = Partial<Pick<NetworkFile, "slip44" | "key_algos">>;
const ETHEREUM_COIN_TYPE = 60;

const hasCosmosKeys = ({ slip44, key_algos = [] }: KeyScheme) =>
  slip44 !== undefined && slip44 !== ETHEREUM_COIN_TYPE && key_algos.every((algo) => algo === "secp256k1");

/** Whether a wallet's addresses on two chains differ only in their prefix. */
export const sharesAddresses = (here: KeyScheme, there: KeyScheme): boolean =>
  here.slip44 === there.slip44 && hasCosmosKeys(here) && hasCosmosKeys(there);

/** The same address with another prefix. It is the user's own only if `sharesAddresses` holds. */
export const addressOn = (prefix: string, address: string) =>
  toBech32(prefix, fromBech32(address, MAX_ADDRESS).data);
