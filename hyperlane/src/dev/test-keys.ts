// Anybody can derive these keys. Never use them with value.

import { createKeyPairSignerFromPrivateKeyBytes, getAddressEncoder, type KeyPairSigner } from "@solana/kit";
import { type Hex, hexToBytes, keccak256, type LocalAccount, toHex } from "viem";
import { privateKeyToAccount } from "viem/accounts";

/** The mnemonic of the accounts that anvil funds. */
export const ANVIL_MNEMONIC = `${"test ".repeat(11)}junk`;

export const testKey = (role: string): Hex => keccak256(toHex(`mars-hyperlane test key: ${role}`));

export const testSigner = (role: string): LocalAccount => privateKeyToAccount(testKey(role));

export const solanaTestSigner = (role: string): Promise<KeyPairSigner> =>
  createKeyPairSignerFromPrivateKeyBytes(hexToBytes(testKey(role)));

/** The key as solana-keygen would save it. */
export async function solanaKeypairFile(role: string): Promise<string> {
  const { address } = await solanaTestSigner(role);
  return JSON.stringify([...hexToBytes(testKey(role)), ...getAddressEncoder().encode(address)]);
}
