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

/** Under the id of a doubted passkey, the storage has another account or none, so its entry leads nowhere. */
export const relate = (relation: Relation, address: string, { id, doubted }: Passkey): void =>
  deviceStore.setItem(`mars.${relation}.${address}`, JSON.stringify(doubted ? { doubted } : { id }));

/** Whether this browser created the wallet to take over from another. */
export function isSuccessor(address: string): boolean {
  const { id, doubted } = readEntry<Pick<Passkey, "id" | "doubted">>(`mars.predecessor.${address}`);
  return id !== undefined || doubted === true;
}

/** The page on which a new wallet leads back to the old ones, instead of offering another move. */
export const arrivalLink = (address: string): string => `/move?into=${address}`;
