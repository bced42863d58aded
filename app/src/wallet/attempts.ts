// What the browser keeps of the last transaction of each account at each place. Its owner writes, and other tabs read.

import type { Event } from "mars-sdk";
import type { Pending } from "mars-sdk/signing";

import { deviceStore, tabStore } from "../state/storage";
import type { Failure } from "./failure";

/** `lookalike`: what succeeded is another transaction, with the same messages and sequence. */
export type Outcome =
  | { stage: "done"; hash: string; height: number; events: Event[]; lookalike?: boolean }
  | { stage: "failed"; why: Failure; hash?: string };

/** An amount in base units, with what it takes to show it. */
export type Sum = { amount: string; decimals: number; symbol: string };

/** One press of Confirm. */
export type Attempt = {
  id: string;
  sender: string;
  place: string;
  /** Identifies what its form held. */
  input?: string | undefined;
  sums?: Sum[] | undefined;
  /** When it was confirmed, in milliseconds. */
  time: number;
  /** Its latest version. Nothing is broadcast before it is here. */
  signed?: Pending;
  outcome?: Outcome;
};

/** Each account has its own attempt at a place. */
export const slotOf = ({ sender, place }: Pick<Attempt, "sender" | "place">) => `${sender} ${place}`;
export const placeOf = (slot: string) => slot.slice(slot.indexOf(" ") + 1);

/** How long a new visit remembers an attempt, in milliseconds. A signature comes within minutes or is void. */
const REMEMBERED = { signed: 86_400_000, unsigned: 600_000 };

const isForgotten = ({ time, signed }: Attempt) =>
  Date.now() > time + (signed ? REMEMBERED.signed : REMEMBERED.unsigned);

const parse = (text: string | null): Attempt | undefined => (text === null ? undefined : JSON.parse(text));

/** The attempts of one chain. A tab also keeps a copy of those that it shows, which serves if the shared one is lost. */
export class Attempts {
  private readonly prefix: string;

  constructor(chainId: string) {
    this.prefix = `mars.attempt.${chainId} `;
    this.convert(`mars.pending.${chainId}`);
    deviceStore.removeItem(`mars.included.${chainId}`);
    for (const store of [deviceStore, tabStore]) {
      for (const key of store.keys(this.prefix)) {
        const attempt = parse(store.getItem(key));
        if (attempt && isForgotten(attempt)) store.removeItem(key);
      }
    }
  }

  slots(): string[] {
    const keys = new Set([...deviceStore.keys(this.prefix), ...tabStore.keys(this.prefix)]);
    return [...keys].map((key) => key.slice(this.prefix.length));
  }

  read(slot: string): Attempt | undefined {
    return parse(deviceStore.getItem(this.prefix + slot)) ?? this.copyOf(slot);
  }

  /** The attempt as this tab last knew it, even before a reload. */
  copyOf(slot: string): Attempt | undefined {
    return parse(tabStore.getItem(this.prefix + slot));
  }

  copy(attempt: Attempt): void {
    tabStore.setItem(this.prefix + slotOf(attempt), JSON.stringify(attempt));
  }

  write(attempt: Attempt): void {
    const key = this.prefix + slotOf(attempt);
    this.copy(attempt);
    deviceStore.setItem(key, JSON.stringify(attempt));
    // If the storage is full, an outdated entry must not hide the copy.
    if (!deviceStore.keeps(key)) deviceStore.removeItem(key);
  }

  /** Reports the writes of other tabs. Returns the function that stops it. */
  watch(changed: (slot: string) => void): () => void {
    const listener = ({ key, newValue }: StorageEvent): void => {
      if (newValue !== null && key?.startsWith(this.prefix)) changed(key.slice(this.prefix.length));
    };
    addEventListener("storage", listener);
    return () => removeEventListener("storage", listener);
  }

  /** Releases up to 0.23.0 kept a list of signed transactions in each storage. */
  private convert(key: string): void {
    for (const store of [deviceStore, tabStore]) {
      const list: (Pending & Pick<Attempt, "place" | "input">)[] = JSON.parse(store.getItem(key) ?? "[]");
      for (const { place, input, ...pending } of list.reverse()) {
        const { sender, until, hash, replaces: [id = hash] = [] } = pending;
        const known = this.read(slotOf({ sender, place }));
        if (known && (known.id === id || (known.signed && !known.outcome))) continue;
        // If only this tab lists it, another may have reported it as not sent, so nothing may broadcast it.
        const signed = store === tabStore ? { ...pending, until: 0 } : pending;
        this.write({ id, sender, place, input, time: until, signed });
      }
      store.removeItem(key);
    }
  }
}
