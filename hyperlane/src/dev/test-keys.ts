// Anybody can derive these keys. Never use them with value.

import { type Hex, keccak256, type LocalAccount, toHex } from "viem";
import { privateKeyToAccount } from "viem/accounts";

/** The mnemonic of the accounts that anvil funds. */
export const ANVIL_MNEMONIC = `${"test ".repeat(11)}junk`;

export const testKey = (role: string): Hex => keccak256(toHex(`mars-hyperlane test key: ${role}`));

export const testSigner = (role: string): LocalAccount => privateKeyToAccount(testKey(role));
