import { useCallback, useEffect, useRef, useState } from "preact/compat";
import { useApp } from "./hooks";
import type { Store } from "./storage";

type Change<T> = T | undefined | ((stored: T | undefined) => T | undefined);

function read<T>(storage: Store, key: string, isValid: (stored: T) => boolean): T | undefined {
  try {
    const stored = JSON.parse(storage.getItem(key) ?? "") as T;
    return isValid(stored) ? stored : undefined;
  } catch {
    return undefined;
  }
}

/** State that survives a reload and follows other tabs, kept apart for each chain. What `isValid` rejects counts as absent. */
export function useStored<T>(storage: Store, name: string, isValid: (stored: T) => boolean) {
  const key = `mars.${name}.${useApp().network.file.chain_id}`;
  const check = useRef(isValid);
  const [value, show] = useState(() => read(storage, key, isValid));
  useEffect(() => {
    const follow = (event: StorageEvent) => {
      if (event.key === key) show(read(storage, key, check.current));
    };
    addEventListener("storage", follow);
    return () => removeEventListener("storage", follow);
  }, [storage, key]);
  const set = useCallback(
    (change: Change<T>) => {
      const next = change instanceof Function ? change(read(storage, key, check.current)) : change;
      if (next === undefined) storage.removeItem(key);
      else storage.setItem(key, JSON.stringify(next));
      show(next);
    },
    [storage, key],
  );
  return [value, set] as const;
}
