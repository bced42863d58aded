// From a passkey's secret to its accounts. docs/reference/passkey-wallet.md fixes this derivation for ever.

import { Bip39 } from "@cosmjs/crypto";
import type { Algo, OfflineDirectSigner } from "@cosmjs/proto-signing";
import type { NetworkFile } from "mars-sdk";
import { toHex } from "mars-sdk/wire";
import { signerOf } from "../phrase";
import { PasskeyError } from "./error";
import { askPasskey, type Use } from "./webauthn";

type PublicAccount = { chainId: string; address: string; algo: Algo; pubkey: string };

/** All that the app keeps of a passkey. None of it is secret. */
export type Passkey = { id: string; tag: string; accounts: PublicAccount[] };

const phraseOf = ({ secret }: Use): string => Bip39.encode(secret).toString();

async function accountsOn(chain: NetworkFile, phrase: string): Promise<PublicAccount[]> {
  const accounts = await (await signerOf(phrase, chain)).getAccounts();
  const chainId = chain.chain_id;
  return accounts.map(({ address, algo, pubkey }) => ({ chainId, address, algo, pubkey: toHex(pubkey) }));
}

/** Asks for the passkey again. Money sent to an account that it cannot reproduce would be lost. */
export async function confirm(first: Use, home: NetworkFile): Promise<Passkey> {
  const phrase = phraseOf(await askPasskey(first.id));
  if (phrase !== phraseOf(first)) throw new PasskeyError("unsteady");
  const accounts = await Promise.all([
    accountsOn(home, phrase),
    // A flaw in the entry of another chain must not lock anybody out of this one.
    ...(home.mars.chains ?? []).map((chain) => accountsOn(chain, phrase).catch(() => [])),
  ]);
  return { id: first.id, tag: first.tag, accounts: accounts.flat() };
}

/** Asks for the passkey, which must open `address`. Use the result once, and keep no reference to it. */
export async function unlock(
  { id }: Passkey,
  chain: NetworkFile,
  address: string,
): Promise<{ phrase: string; signer: OfflineDirectSigner }> {
  const phrase = phraseOf(await askPasskey(id));
  const signer = await signerOf(phrase, chain);
  const [account] = await signer.getAccounts();
  if (account?.address !== address) throw new PasskeyError("other account");
  return { phrase, signer };
}
