// Decides which wallet a passkey opens, and stores it.

import type { NetworkFile } from "mars-sdk";
import { toHex } from "mars-sdk/wire";
import { deviceStore } from "../../state/storage";
import { type Draft, draftOf, dropDraftWith } from "./draft";
import { PasskeyError } from "./error";
import { isFor, isRestored, restoredHandle } from "./handle";
import { accountOn } from "./keys";
import { noteProof } from "./proof";
import { seal, unseal } from "./seal";
import { addressOf, CURRENT, keyOf, type Passkey, readPasskey, setCurrentPasskey } from "./store";
import { relate } from "./succession";
import type { Usage } from "./usage";
import { askPasskey, beginWallet, createPasskey, resumePasskey, tagOf, type Use } from "./webauthn";

export { usageOf } from "./usage";

/** An account that only the user's consent may open, with `keep`. */
export type Doubt =
  | { outcome: "changed"; passkey: Passkey; known: Passkey }
  | { outcome: "unused" | "unchecked"; passkey: Passkey };
/** A restored passkey that needs its words: this browser has no copy of them, or cannot decrypt it. */
export type Locked = { outcome: "no copy" | "unreadable"; credential: Draft };
export type Opening = { outcome: "open" } | Doubt | Locked;

/** Release 0.19.0 stored only the current one. */
const knownAs = (id: string): Passkey | undefined =>
  [readPasskey(keyOf(id)), readPasskey(CURRENT)].find((each) => each?.id === id && !each.doubted);

/** Compares keys, which stay the same when a chain gets a new id. */
const isSameWallet = (one: Passkey, other: Passkey): boolean =>
  one.accounts.some(({ pubkey }) => other.accounts.some((each) => each.pubkey === pubkey));

async function walletOf(home: NetworkFile, id: string, tag: string, entropy: Uint8Array): Promise<Passkey> {
  const accounts = await Promise.all([
    accountOn(home, entropy),
    // A flaw in the entry of another chain must not lock anybody out of this one.
    ...(home.mars.chains ?? []).map((chain) => accountOn(chain, entropy).catch(() => [])),
  ]);
  return { id, tag, accounts: accounts.flat() };
}

/** Asks for the passkey again. Money that depends on a secret which it cannot reproduce would be lost. */
async function confirm({ id, secret }: Use): Promise<void> {
  if (toHex((await askPasskey(id)).secret) === toHex(secret)) return;
  dropDraftWith(id);
  throw new PasskeyError("unsteady");
}

/** Returns whether the entry will survive a reload. */
function write(key: string, passkey: Passkey): boolean {
  deviceStore.setItem(key, JSON.stringify(passkey));
  return deviceStore.keeps(key);
}

/** Makes this the browser's wallet. Every passkey's known account stays known. */
export function keep(passkey: Passkey): void {
  const last = readPasskey(CURRENT);
  const known = last && knownAs(last.id);
  const mayReplace = known === undefined || write(keyOf(known.id), known);
  if (!passkey.doubted) write(keyOf(passkey.id), passkey);
  setCurrentPasskey(passkey, mayReplace && write(CURRENT, passkey));
  dropDraftWith(passkey.id);
  noteProof(addressOf(passkey));
}

/** Opens the wallet of the passkey that was just used. With any other outcome than `open`, nothing is stored. */
export async function openPasskey(
  home: NetworkFile,
  use: Use,
  usage: (address: string) => Promise<Usage>,
): Promise<Opening> {
  const { id, secret } = use;
  const known = knownAs(id);
  const draft = [draftOf("derived"), draftOf("restored")].find((each) => each?.id === id);
  const user = known?.restored?.user ?? draft?.user ?? use.user;
  const tag = known?.tag ?? tagOf(user ?? id);
  if (user !== undefined && isRestored(user)) {
    const restored = known?.restored;
    const entropy = restored && (await unseal(restored.sealed, secret));
    if (!restored || !entropy)
      return { outcome: restored ? "unreadable" : "no copy", credential: { id, user } };
    keep({ ...(await walletOf(home, id, tag, entropy)), restored });
    return { outcome: "open" };
  }

  await confirm(use);
  const passkey = await walletOf(home, id, tag, secret);
  // Two accounts must not go by one name.
  if (known && !isSameWallet(known, passkey))
    return { outcome: "changed", passkey: { ...passkey, tag: `${tag}-2`, doubted: true }, known };
  if (!known && !draft) {
    const outcome = await usage(addressOf(passkey));
    if (outcome !== "used") {
      // Without its handle, this may be a restored passkey, whose own account must never open.
      if (user === undefined) throw new PasskeyError("unidentified");
      return { outcome, passkey: { ...passkey, doubted: true } };
    }
    // Money that arrived after the warning does not make this the right account.
    const last = readPasskey(CURRENT);
    if (last?.doubted && isSameWallet(last, passkey)) passkey.doubted = true;
  }
  keep(passkey);
  return { outcome: "open" };
}

/** Creates and stores the wallet that is to take over the money of `old`, which remains the browser's wallet. */
export async function createSuccessor(home: NetworkFile, old: Passkey): Promise<Passkey> {
  const use = await beginWallet();
  await confirm(use);
  const passkey = await walletOf(home, use.id, tagOf(use.user ?? use.id), use.secret);
  write(keyOf(passkey.id), passkey);
  relate("successor", addressOf(old), passkey);
  relate("predecessor", addressOf(passkey), old);
  dropDraftWith(passkey.id);
  return passkey;
}

/** The passkey that an earlier attempt to restore these words has left. */
export function draftFor(entropy: Uint8Array): Draft | undefined {
  const draft = draftOf("restored");
  return draft && isFor(draft.user, entropy) ? draft : undefined;
}

/** Opens the wallet of these words, and stores them encrypted under this restored passkey, or else a new one. */
export async function restoreWallet(
  home: NetworkFile,
  entropy: Uint8Array,
  credential = draftFor(entropy),
): Promise<void> {
  if (credential && !isFor(credential.user, entropy)) throw new PasskeyError("other words");
  const use = await (credential
    ? resumePasskey(credential)
    : createPasskey("restored", restoredHandle(entropy)));
  await confirm(use);
  const { id, user, secret } = use;
  const restored = { user, sealed: await seal(entropy, secret) };
  keep({ ...(await walletOf(home, id, tagOf(user), entropy)), restored });
}
