// What the browser keeps of passkeys. README.md describes the entries.

import type { Algo } from "@cosmjs/proto-signing";
import { deviceStore } from "../../state/storage";

export type PublicAccount = { chainId: string; address: string; algo: Algo; pubkey: string };

/** None of this can spend without the passkey. `tag` tells it from the user's others, here and in the device's list. */
export type Passkey = {
  id: string;
  tag: string;
  accounts: PublicAccount[];
  /** Of a wallet that was restored from its words: the passkey's user handle, and the encrypted words. */
  restored?: { user: string; sealed: string };
  /** The user opened it despite a warning, so it says nothing about which account is the right one. */
  doubted?: true;
};

/** The address on the protocol's chain. */
export const addressOf = ({ accounts }: Passkey): string => accounts[0]?.address ?? "";

export const CURRENT = "mars.passkey";
/** One entry for each passkey, so that two tabs cannot undo each other's changes to a list. */
export const keyOf = (id: string): string => `${CURRENT}.${id}`;

/** A damaged entry counts as absent, so that it cannot keep a passkey or the words from opening the wallet. */
export function readEntry<T>(key: string): Partial<T> {
  try {
    return JSON.parse(deviceStore.getItem(key) ?? "") ?? {};
  } catch {
    return {};
  }
}

export function readPasskey(key: string): Passkey | undefined {
  const entry = readEntry<Passkey>(key);
  return entry.id && Array.isArray(entry.accounts) ? (entry as Passkey) : undefined;
}

/** The wrong wallet that release 0.19.0 leaves as the current one after it has opened a restored passkey. */
export function strayPasskey(): Passkey | undefined {
  const last = readPasskey(CURRENT);
  return last && !last.restored && readPasskey(keyOf(last.id))?.restored ? last : undefined;
}

/** Read once, so that this tab keeps to one passkey on all chains when another tab opens a different one. */
let chosen: Passkey | undefined;
let saved = true;

export function currentPasskey(): Passkey | undefined {
  const stray = strayPasskey();
  chosen ??= readPasskey(stray ? keyOf(stray.id) : CURRENT);
  return chosen;
}

export function setCurrentPasskey(passkey: Passkey, isSaved: boolean): void {
  chosen = passkey;
  saved = isSaved;
}

/** False if the browser refused to store this tab's wallet. */
export const survivesReload = (): boolean => saved;
