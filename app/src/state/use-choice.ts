// Choices that the page's address keeps, so that a reload or a link opens the same form.

import { useLocation, useSearch } from "wouter-preact";

/** One of `options`, kept as `name`, or else `usual`. Choosing another removes the parameters in `drops`. */
export function useChoice<K extends string>(
  name: string,
  options: Record<K, unknown>,
  usual: NoInfer<K>,
  drops: string[] = [],
): [K, (option: K) => void] {
  const [path, navigate] = useLocation();
  const search = new URLSearchParams(useSearch());
  const named = search.get(name) ?? "";
  const choose = (option: K) => {
    for (const each of drops) search.delete(each);
    search.set(name, option);
    navigate(`${path}?${search}`, { replace: true });
  };
  return [Object.hasOwn(options, named) ? (named as K) : usual, choose];
}

/** The open tab of a page. Choosing another drops the amounts of the last. */
export const useWay = <K extends string>(ways: Record<K, string>, usual: NoInfer<K>) =>
  useChoice("way", ways, usual, ["pay", "get"]);
