// The browser's storage. Where it is blocked or full, values last until the page is closed.

export type Store = Pick<Storage, "getItem" | "setItem" | "removeItem"> & {
  /** Whether the last value of this key will survive a reload. */
  keeps(key: string): boolean;
  keys(prefix: string): string[];
};

/** The key of the wallet that was connected last. */
export const LAST_WALLET = "mars.wallet";

const watchers = new Set<() => void>();

/** Reports writes from this tab and from others. Returns the function that stops it. */
export function watchStorage(changed: () => void): () => void {
  // A page that returns from the back-forward cache has missed the events.
  const events = ["storage", "pageshow"];
  watchers.add(changed);
  for (const event of events) addEventListener(event, changed);
  return () => {
    watchers.delete(changed);
    for (const event of events) removeEventListener(event, changed);
  };
}

function guarded(open: () => Storage): Store {
  const unsaved = new Map<string, string | null>();
  const write = (key: string, value: string | null): void => {
    try {
      if (value === null) open().removeItem(key);
      else open().setItem(key, value);
      unsaved.delete(key);
    } catch {
      unsaved.set(key, value);
    }
    for (const changed of watchers) changed();
  };
  const savedKeys = (): string[] => {
    try {
      return Object.keys(open());
    } catch {
      return [];
    }
  };
  return {
    getItem(key) {
      try {
        return unsaved.has(key) ? (unsaved.get(key) ?? null) : open().getItem(key);
      } catch {
        return null;
      }
    },
    setItem: write,
    removeItem: (key) => write(key, null),
    keeps: (key) => !unsaved.has(key),
    keys: (prefix) =>
      [...new Set([...savedKeys(), ...unsaved.keys()])].filter(
        (key) => key.startsWith(prefix) && unsaved.get(key) !== null,
      ),
  };
}

export const deviceStore = guarded(() => localStorage);
export const tabStore = guarded(() => sessionStorage);
