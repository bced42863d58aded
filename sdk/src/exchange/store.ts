// The caller's storage for payouts, and the one operation that they build on it.

import { parseJson } from "../json.js";

/**
 * Texts by name, which never change: a table with a unique column, for example. A name has up to 100 characters from
 * `a-z 0-9 -`. All programs that pay from one account must share one store.
 *
 * **Never delete entries, or go back to an older copy.** A key that the store has forgotten is paid again.
 */
export type PayoutStore = {
  get(name: string): Promise<string | null | undefined>;
  /**
   * Stores the text unless the name has one, in one atomic step, like `INSERT … ON CONFLICT DO NOTHING`. It resolves
   * only once the name's text would survive a power failure, so it must not be part of a longer transaction.
   */
  add(name: string, text: string): Promise<unknown>;
};

/** The store failed, or broke its rules. The payout may have been made: repeat it with the same key. */
export class StoreFailed extends Error {
  override name = "StoreFailed";
}

export async function read<T>(store: PayoutStore, name: string): Promise<T | undefined> {
  try {
    const text = await store.get(name);
    return text == null ? undefined : parseJson<T>(text);
  } catch (cause) {
    throw new StoreFailed(`The store cannot read ${name}: ${cause}`, { cause });
  }
}

/** Offers a value for a name, and returns the one that came first. */
export async function offer<T>(store: PayoutStore, name: string, value: T): Promise<T> {
  try {
    await store.add(name, JSON.stringify(value));
  } catch (cause) {
    throw new StoreFailed(`The store cannot add ${name}: ${cause}`, { cause });
  }
  const first = await read<T>(store, name);
  if (first === undefined) throw new StoreFailed(`The store lacks ${name}, which it has just added.`);
  return first;
}

/** A store that overwrites would work until two calls meet, and then pay twice. */
export async function checkStore(store: PayoutStore): Promise<void> {
  const first = await offer(store, "check", Math.random());
  if ((await offer(store, "check", first + 1)) !== first)
    throw new StoreFailed("The store's add replaced the text of a name. It must keep the first.");
}
