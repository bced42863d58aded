// Hex without `0x`. A *word* has 32 bytes.

import { keccak_256 } from "@noble/hashes/sha3.js";

import { toHex } from "../wire.js";

export const WORD_DIGITS = 64;

export const bare = (hex: string): string => hex.toLowerCase().replace(/^0x/, "");

export const toWord = (value: string | number | bigint): string =>
  (typeof value === "string" ? bare(value) : value.toString(16)).padStart(WORD_DIGITS, "0");

/** Twelve leading zero bytes always mean an address of 20 bytes. */
export const unpadded = (word: string): string => toWord(word).replace(/^0{24}/, "");

/** Hashes bytes, or a text in UTF-8. */
export const keccak = (data: Uint8Array | string): string =>
  toHex(keccak_256(typeof data === "string" ? new TextEncoder().encode(data) : data));
