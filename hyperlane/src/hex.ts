// Mars writes bytes without the `0x` that viem needs.

import { type Address, getAddress, type Hex, pad, slice } from "viem";

export const prefixed = (hex: string): Hex => `0x${hex}`;

export const bare = (hex: Hex): string => hex.slice(2).toLowerCase();

export const wordOf = (address: Address): string => bare(pad(address));

export const addressOf = (word: string): Address => getAddress(slice(prefixed(word), 12));
