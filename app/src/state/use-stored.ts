import { useCallback, useMemo, useRef } from "preact/compat";
import { useApp, useStore } from "./hooks";
import { type Store, watchStorage } from "./storage";

type Change<T> = T | undefined | ((stored: T | undefined) => T | undefined);

function parse<T>(text: string | null, isValid: (stored: T) => boolean): T | undefined {
  try {
    const stored = JSON.parse(text ?? "") as T;
    return isValid(stored) ? stored : undefined;
  } catch {
    return undefined;
  }
}

/**
 * State that survives a reload and follows other tabs, kept apart for each chain. What `isValid` rejects counts as
 * absent. Effects run in every open tab, so one that writes must start from the stored value, never from its own copy.
 */
export function useStored<T>(storage: Store, name: string, isValid: (stored: T) => boolean) {
  const key = `mars.${name}.${useApp().network.file.chain_id}`;
  const check = useRef(isValid);
  const text = useStore(watchStorage, () => storage.getItem(key));
  const value = useMemo(() => parse(text, check.current), [text]);
  const set = useCallback(
    (change: Change<T>) => {
      const next = change instanceof Function ? change(parse(storage.getItem(key), check.current)) : change;
      if (next === undefined) storage.removeItem(key);
      else storage.setItem(key, JSON.stringify(next));
    },
    [storage, key],
  );
  return [value, set] as const;
}
