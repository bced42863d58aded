// Keys come from a file, because every user of a machine can read a command line.

import { readFile } from "node:fs/promises";
import { DirectSecp256k1HdWallet, DirectSecp256k1Wallet, type OfflineSigner } from "@cosmjs/proto-signing";
import type { LocalAccount } from "viem";
import { mnemonicToAccount, privateKeyToAccount } from "viem/accounts";
import { Failure } from "./errors.ts";
import { prefixed } from "./hex.ts";

/** One secret's accounts on both kinds of chain. */
export type Keys = { evm: LocalAccount; mars: OfflineSigner };

/** Reads a private key in hex, or a mnemonic, whose first account is used. Errors quote neither file nor name. */
export async function readKeys(path: string, prefix: string): Promise<Keys> {
  const text = await readFile(path, "utf8").catch(({ code }) => {
    throw new Failure(
      "input",
      `The key file cannot be read (${code}). --key-file takes a path, never a key.`,
    );
  });
  const secret = text.trim().toLowerCase().replace(/\s+/g, " ");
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
      "The key file holds neither a private key of 64 hex digits nor a valid mnemonic.",
    );
  }
}
