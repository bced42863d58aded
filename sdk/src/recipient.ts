// Addresses at which a transfer is lost. Pages load this early, so it decodes them without a library.

import type { Network } from "./network.js";

export type GiftOptions = {
  /** Accepts that a transfer to a burn address is lost. */
  gift?: boolean | undefined;
};

/** The DAO can spend what it holds, and the collector passes it on to stakers. */
const CAN_HOLD = ["governance", "collector"];

const BECH32_DIGITS = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const BASE58_DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
const SOLANA_INCINERATOR = "1nc1nerator11111111111111111111111111111111";
const SIXTEEN_ZERO_BYTES = /^(..)*0{32}/;

const numberOf = (text: string, digits: string): bigint =>
  [...text].reduce((sum, digit) => sum * BigInt(digits.length) + BigInt(digits.indexOf(digit)), 0n);

/** The 20 or 32 bytes of a bech32 address, in hex. The checksum is not verified. */
export function bech32Bytes(text: string): string | undefined {
  const data = /^.+1([02-9ac-hj-np-z]{32}|[02-9ac-hj-np-z]{52})[^1]{6}$/.exec(text.toLowerCase())?.[1];
  if (data === undefined) return undefined;
  const bits = 5 * data.length;
  const padding = bits % 8;
  return (numberOf(data, BECH32_DIGITS) >> BigInt(padding)).toString(16).padStart((bits - padding) / 4, "0");
}

/** Leaves out the twelve zero bytes with which Hyperlane pads an address of 20. */
const hexBytes = (text: string): string | undefined =>
  /^0x(?:0{24})?([\da-f]{40}|[\da-f]{64})$/i.exec(text)?.[1];

function base58Bytes(text: string): string | undefined {
  if (!/^[1-9A-HJ-NP-Za-km-z]{32,44}$/.test(text)) return undefined;
  return numberOf(text, BASE58_DIGITS).toString(16).padStart(64, "0");
}

/**
 * Whether an address in bech32, hex or base58 is one for which nobody can have a key: its bytes contain 16 zeros in a
 * row, as in `0x000…dEaD`, or it is Solana's incinerator.
 */
export function isBurnAddress(text: string): boolean {
  const address = text.trim();
  const bytes = hexBytes(address) ?? bech32Bytes(address) ?? base58Bytes(address) ?? "";
  return address === SOLANA_INCINERATOR || SIXTEEN_ZERO_BYTES.test(bytes);
}

const burnLoss = (address: string): string | undefined =>
  isBurnAddress(address) ? `${address} is a burn address: everything sent to it is lost.` : undefined;

/** Why a transfer to an address of any chain is refused; undefined unless it is an unintended burn. */
export function burnRefusal(address: string, { gift }: GiftOptions = {}): string | undefined {
  const loss = gift ? undefined : burnLoss(address);
  return loss && `${loss} The option gift accepts that.`;
}

/** Throws the `burnRefusal` as a `RangeError`. */
export function assertNoBurn(address: string, options?: GiftOptions): void {
  const refusal = burnRefusal(address, options);
  if (refusal !== undefined) throw new RangeError(refusal);
}

/** Why funds that are simply transferred to an address would be lost; undefined if nothing says so. */
export function lossAt(network: Network, address: string): string | undefined {
  const cw20 = address.toLowerCase();
  const contract = network.contractAt(cw20) ?? network.knownAsset({ cw20 })?.symbol;
  if (contract === undefined || CAN_HOLD.includes(contract)) return burnLoss(address);
  return `This is the address of the ${contract} contract, which credits nobody: what it gets this way is lost.`;
}
