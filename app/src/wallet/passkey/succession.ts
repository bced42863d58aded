// Links a restored wallet with the new one that takes over its money. Both open without these entries.

import { deviceStore } from "../../state/storage";
import { keyOf, type Passkey, readEntry, readPasskey } from "./store";

type Relation = "successor" | "predecessor";

export function relatedWallet(relation: Relation, address: string): Passkey | undefined {
  const { id } = readEntry<{ id: string }>(`mars.${relation}.${address}`);
  return id === undefined ? undefined : readPasskey(keyOf(id));
}

export const relate = (relation: Relation, address: string, { id }: Passkey): void =>
  deviceStore.setItem(`mars.${relation}.${address}`, JSON.stringify({ id }));
