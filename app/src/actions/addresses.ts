// Addresses on this chain and on others.

import { fromBech32, toBech32 } from "@cosmjs/encoding";
import type { Network, NetworkFile } from "mars-sdk";
import { t } from "../i18n";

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

/** Whether a text is meant as the `0x…` form of an account, on a chain that has it. Only Injective is supported. */
export const isHexOn = (text: string, prefix: string | undefined): prefix is string =>
  prefix === PREFIXES.get("injective-1") && text.startsWith("0x");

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

/** Without the spaces and invisible characters of a pasted address, and in lower case if it is all in upper case. */
export function cleanAddress(typed: string): string {
  const text = typed.replace(/[\s\p{Default_Ignorable_Code_Point}]/gu, "");
  return /[a-z]/.test(text) ? text : text.toLowerCase();
}

/** Why a text is no address on the chain called `to`, whose prefix may be unknown. */
export function addressProblem(text: string, to: string, prefix: string | undefined): string | undefined {
  if (isAddressOf(text, prefix)) return undefined;
  const problem = t("This is not an address on {to}.", { to });
  const lower = text.toLowerCase();
  if (prefix !== undefined && !lower.startsWith(`${prefix}1`))
    return `${problem} ${t("Those start with {prefix}1.", { prefix })}`;
  if (isAddressOf(lower, prefix)) return `${problem} ${t("It mixes upper and lower case.")}`;
  const length = lower.length - (prefix?.length ?? lower.lastIndexOf("1")) - 1;
  const flaw = [38, 58].includes(length) ? t("It has a typo.") : t("It is too short or too long.");
  return `${problem} ${flaw}`;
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
