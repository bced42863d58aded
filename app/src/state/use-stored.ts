import { useEffect, useState } from "react";
import { useApp } from "./hooks";
import type { Store } from "./storage";

/** State that survives a reload, kept apart for each chain. What `isValid` rejects counts as absent. */
export function useStored<T>(storage: Store, name: string, isValid: (stored: T) => boolean) {
  const key = `mars.${name}.${useApp().network.file.chain_id}`;
  const [value, set] = useState<T | undefined>(() => {
    try {
      const stored = JSON.parse(storage.getItem(key) ?? "") as T;
      return isValid(stored) ? stored : undefined;
    } catch {
      return undefined;
    }
  });
  useEffect(() => {
    if (value === undefined) storage.removeItem(key);
    else storage.setItem(key, JSON.stringify(value));
  }, [storage, key, value]);
  return [value, set] as const;
}
