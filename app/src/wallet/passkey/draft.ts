// A passkey that was created but has opened no wallet yet. The next attempt continues with it, even after a reload.

import { deviceStore } from "../../state/storage";
import { readEntry } from "./store";

/** The secret of a `derived` passkey is its wallet. That of a `restored` one only encrypts the wallet's words. */
export type Kind = "derived" | "restored";
/** The credential's id and user handle, in hex. */
export type Draft = { id: string; user: string };

const keyOf = (kind: Kind): string => `mars.passkey-draft.${kind}`;

export function draftOf(kind: Kind): Draft | undefined {
  const { id, user } = readEntry<Draft>(keyOf(kind));
  return id && user ? { id, user } : undefined;
}

export const saveDraft = (kind: Kind, draft: Draft): void =>
  deviceStore.setItem(keyOf(kind), JSON.stringify(draft));

export const dropDraft = (kind: Kind): void => deviceStore.removeItem(keyOf(kind));

/** For a passkey that has opened its wallet, or never can. */
export function dropDraftWith(id: string | undefined): void {
  for (const kind of ["derived", "restored"] as const) if (draftOf(kind)?.id === id) dropDraft(kind);
}
