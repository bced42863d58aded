// Addresses as people write them, and as the 32-byte words of Hyperlane's messages.

import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, utf8ToBytes } from "@noble/hashes/utils.js";
import { base58, bech32 } from "@scure/base";

import type { Network } from "../network.js";
import { type GiftOptions, lossAt, UnsafeRecipient } from "../recipient/loss.js";
import { fromHex, toHex } from "../wire.js";
import { HyperlaneError } from "./error.js";
import { keccak, toWord, unpadded, WORD_DIGITS } from "./hex.js";

/** EIP-55: the case of each letter is one bit of the address's hash. */
function withChecksum(digits: string): string {
  const hash = keccak(digits);
  return digits.replace(/[a-f]/g, (letter, at) => (hash.charAt(at) >= "8" ? letter.toUpperCase() : letter));
}

const evmDigits = (text: string): string | undefined => /^0x([\da-fA-F]{40})$/.exec(text)?.[1];

function base58Word(text: string): string | undefined {
  const word = /^[1-9A-HJ-NP-Za-km-z]{32,44}$/.test(text) ? toHex(base58.decode(text)) : "";
  return word.length === WORD_DIGITS ? word : undefined;
}

function evmWord(text: string): string | undefined {
  const digits = evmDigits(text);
  if (digits === undefined) return undefined;
  const lower = digits.toLowerCase();
  // An address in a single case has no checksum.
  if (![lower, digits.toUpperCase(), withChecksum(lower)].includes(digits))
    throw new HyperlaneError("bad_checksum", `${text} has a wrong checksum, so it may contain a typo.`);
  return toWord(lower);
}

/** Reads an address of a route's chain: in hex if its addresses have 20 bytes, and otherwise in base58. */
export function parseRemoteAddress(typed: string, addressBytes: number): string {
  const text = typed.trim();
  const word = addressBytes === 20 ? evmWord(text) : base58Word(text);
  if (word !== undefined) return word;
  const expected = addressBytes === 20 ? "0x and 40 hexadecimal digits" : "32 bytes in base58";
  if (evmDigits(text) || base58Word(text) || bech32.decodeUnsafe(text))
    throw new HyperlaneError("wrong_kind", `${text} belongs to another kind of chain. Expected ${expected}.`);
  throw new HyperlaneError("bad_address", `"${text}" is not an address. Expected ${expected}.`);
}

export function checkNoBurn(address: string, options?: GiftOptions): void {
  const loss = options?.gift ? undefined : lossAt(undefined, address, "remote");
  if (loss) throw new HyperlaneError("burn_address", new UnsafeRecipient(address, loss).message);
}

/** Writes an address as its own chain does, with a checksum if it has 20 bytes. */
export function showRemoteAddress(word: string): string {
  const digits = unpadded(word);
  return digits.length === WORD_DIGITS ? base58.encode(fromHex(digits)) : `0x${withChecksum(digits)}`;
}

/** Whether a word is the mint of a router on Solana. It tries every bump, since finding the right one needs Ed25519. */
export function isMintOf(router: string, word: string): boolean {
  const [seed, marker] = [utf8ToBytes("hyperlane_token-mint"), utf8ToBytes("ProgramDerivedAddress")];
  const derive = (bump: number) =>
    toHex(sha256(concatBytes(seed, Uint8Array.of(bump), fromHex(router), marker)));
  return Array.from({ length: 256 }, (_, bump) => derive(bump)).includes(word);
}

/** The word of a bech32 address, whatever its prefix. */
export function localWord(address: string): string {
  const decoded = bech32.decodeUnsafe(address);
  const bytes = decoded && bech32.fromWordsUnsafe(decoded.words);
  if (!bytes || ![20, 32].includes(bytes.length))
    throw new HyperlaneError("bad_checksum", `"${address}" is not a bech32 address with a valid checksum.`);
  return toWord(toHex(bytes));
}

/** The address on this chain that a word stands for. */
export const localAddress = ({ file }: Network, word: string): string =>
  bech32.encode(file.bech32_prefix, bech32.toWords(fromHex(unpadded(word))));
