// From a passkey's secret to its accounts. README.md specifies this derivation, which can never change.

import { Bip39 } from "@cosmjs/crypto";
import type { OfflineDirectSigner } from "@cosmjs/proto-signing";
import type { NetworkFile } from "mars-sdk";
import { toHex } from "mars-sdk/wire";
import { signerOf } from "../phrase";
import { PasskeyError } from "./error";
import { unseal } from "./seal";
import type { Passkey, PublicAccount } from "./store";
import { askPasskey } from "./webauthn";

const phraseOf = (entropy: Uint8Array): string => Bip39.encode(entropy).toString();

export async function accountOn(chain: NetworkFile, entropy: Uint8Array): Promise<PublicAccount> {
  const [account] = await (await signerOf(phraseOf(entropy), chain)).getAccounts();
  if (account === undefined) throw new Error(`There is no account on ${chain.chain_id}.`);
  const { address, algo, pubkey } = account;
  return { chainId: chain.chain_id, address, algo, pubkey: toHex(pubkey) };
}

/** Asks for the passkey, which must open `address`. Use the result once, and keep no reference to it. */
export async function unlock(
  { id, restored }: Passkey,
  chain: NetworkFile,
  address: string,
): Promise<{ phrase: string; signer: OfflineDirectSigner }> {
  const { secret } = await askPasskey(id);
  const entropy = restored ? await unseal(restored.sealed, secret) : secret;
  if (entropy === undefined) throw new PasskeyError("sealed");
  const phrase = phraseOf(entropy);
  const signer = await signerOf(phrase, chain);
  const [account] = await signer.getAccounts();
  if (account?.address !== address) throw new PasskeyError("other account");
  return { phrase, signer };
}
