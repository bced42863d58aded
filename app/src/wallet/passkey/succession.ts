// Links a wallet with the new one that takes over its money. Both open without these entries.

import { deviceStore } from "../../state/storage";
import { addressOf, keyOf, type Passkey, readEntry, readPasskey } from "./store";

type Relation = "successor" | "predecessor";

/** The wallets that an account's money has gone on to, or come from, the nearest first. */
export function relatedWallets(relation: Relation, address: string, seen: string[] = []): Passkey[] {
  const { id } = readEntry<{ id: string }>(`mars.${relation}.${address}`);
  const next = id === undefined || seen.includes(id) ? undefined : readPasskey(keyOf(id));
  return next ? [next, ...relatedWallets(relation, addressOf(next), [...seen, next.id])] : [];
}

export const relate = (relation: Relation, address: string, { id }: Passkey): void =>
  deviceStore.setItem(`mars.${relation}.${address}`, JSON.stringify({ id }));

/** The page on which a new wallet leads back to the old ones, instead of offering another move. */
export const arrivalLink = (address: string): string => `/move?into=${address}`;
