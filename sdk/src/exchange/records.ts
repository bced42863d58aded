// What the store knows about a key. Its attempts are numbered from 1, and the next begins only after the last has ended
// unpaid. Every version of an attempt's transaction is recorded as the key's own before it is broadcast.

import { sha256 } from "@cosmjs/crypto";

import type { Included, Pending } from "../signing/follow.js";
import { toHex } from "../wire.js";
import type { Terms } from "./payment.js";
import { offer, type PayoutStore, read } from "./store.js";

export type Attempt = { key: string; terms: Terms; pending: Pending };
export type Ending = { paid: Included } | { unpaid: string };

const ownerName = (hash: string): string => `owner-${hash.toLowerCase()}`;

export class Records {
  readonly key: string;
  private readonly store: PayoutStore;
  /** A store might confuse the keys themselves, by ignoring case or cutting them short. */
  private readonly digest: string;

  constructor(store: PayoutStore, key: string) {
    this.store = store;
    this.key = key;
    this.digest = toHex(sha256(new TextEncoder().encode(JSON.stringify(key))));
  }

  attempt(number: number): Promise<Attempt | undefined> {
    return read(this.store, `attempt-${this.digest}-${number}`);
  }

  /** False if another call has begun this attempt with another transaction. */
  async begin(number: number, terms: Terms, pending: Pending): Promise<boolean> {
    const first = await offer(this.store, `attempt-${this.digest}-${number}`, {
      key: this.key,
      terms,
      pending,
    });
    return first.pending.hash === pending.hash;
  }

  ending(number: number): Promise<Ending | undefined> {
    return read(this.store, `ending-${this.digest}-${number}`);
  }

  end(number: number, ending: Ending): Promise<Ending> {
    return offer(this.store, `ending-${this.digest}-${number}`, ending);
  }

  /** False if the transaction is another key's: equal payments that are signed at once can have the same bytes. */
  async claim(hash: string): Promise<boolean> {
    return (await offer(this.store, ownerName(hash), this.key)) === this.key;
  }

  /** The key that a transaction was signed for. */
  ownerOf(hash: string): Promise<string | undefined> {
    return read(this.store, ownerName(hash));
  }
}
