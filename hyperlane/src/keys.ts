// Keys come from a file, because every user of a machine can read a command line.

import { readFile } from "node:fs/promises";
import { DirectSecp256k1HdWallet, DirectSecp256k1Wallet, type OfflineSigner } from "@cosmjs/proto-signing";
import { createKeyPairSignerFromBytes, type KeyPairSigner } from "@solana/kit";
import type { LocalAccount } from "viem";
import { mnemonicToAccount, privateKeyToAccount } from "viem/accounts";
import { Failure } from "./errors.ts";
import { prefixed } from "./hex.ts";

/** One secret's account on each kind of chain. Each throws if the secret is not for that kind. */
export type Keys = { evm(): LocalAccount; mars(): OfflineSigner; solana(): KeyPairSigner };

/**
 * Reads a private key in hex, a mnemonic, whose first account is used, or a keypair of solana-keygen.
 * Errors quote neither file nor name.
 */
export async function readKeys(path: string, prefix: string): Promise<Keys> {
  const text = await readFile(path, "utf8").catch(({ code }) => {
    throw new Failure(
      "input",
      `The key file cannot be read (${code}). --key-file takes a path, never a key.`,
    );
  });
  const secret = text.trim().toLowerCase().replace(/\s+/g, " ");
  if (secret.startsWith("[")) {
    const keypair = await parseKeypair(secret);
    const needed = "a private key in hex or a mnemonic, not a Solana keypair";
    return { evm: unfit("an EVM chain", needed), mars: unfit("Mars", needed), solana: () => keypair };
  }
  const { evm, mars } = await parseSecret(secret, prefix);
  return { evm: () => evm, mars: () => mars, solana: unfit("Solana", "a keypair of solana-keygen") };
}

const unfit = (chain: string, needed: string) => (): never => {
  throw new Failure("input", `To pay on ${chain}, the key file must hold ${needed}.`);
};

async function parseKeypair(text: string): Promise<KeyPairSigner> {
  try {
    return await createKeyPairSignerFromBytes(Uint8Array.from(JSON.parse(text)));
  } catch {
    throw new Failure("input", "The key file is not a valid keypair of solana-keygen, a list of 64 numbers.");
  }
}

async function parseSecret(secret: string, prefix: string) {
  const [, key] = /^(?:0x)?([0-9a-f]{64})$/.exec(secret) ?? [];
  try {
    return key
      ? {
          mars: await DirectSecp256k1Wallet.fromKey(Buffer.from(key, "hex"), prefix),
          evm: privateKeyToAccount(prefixed(key)),
        }
      : {
          mars: await DirectSecp256k1HdWallet.fromMnemonic(secret, { prefix }),
          evm: mnemonicToAccount(secret),
        };
  } catch {
    throw new Failure(
      "input",
      "The key file holds no private key of 64 hex digits, valid mnemonic, or keypair of solana-keygen.",
    );
  }
}
