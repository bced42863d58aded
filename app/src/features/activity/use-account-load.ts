import { useEffect, useRef } from "preact/compat";
import { useBalances } from "../../portfolio/use-balances";
import { type Answered, useApp, useLoad } from "../../state/hooks";

/** How long a node's index may lag behind its balances, in milliseconds. */
const INDEX_LAG = 4_000;

/** Like `useLoad`, and also loads again whenever a balance of the account changes. */
export function useAccountLoad<T>(
  address: string,
  key: unknown[],
  load: () => Promise<T>,
  every: number,
): Answered<T> {
  const { cache, abandoned } = useApp().live;
  const balances = useBalances(address)
    .value?.map(({ asset, amount }) => amount + asset.key)
    .join();
  const last = useRef(balances);
  const [name] = key;
  useEffect(() => {
    const before = last.current;
    last.current = balances;
    if (before === undefined || before === balances) return;
    abandoned.clear();
    const reload = () => void cache.invalidateQueries({ queryKey: ["loaded", name] });
    reload();
    const timer = setTimeout(reload, INDEX_LAG);
    return () => clearTimeout(timer);
  }, [balances, cache, abandoned, name]);
  return useLoad(key, load, { every });
}
