import { useLocation, useSearch } from "wouter";

/** The open tab of a page, kept in its address as `way`. Choosing another drops the amounts of the last. */
export function useWay<K extends string>(ways: Record<K, string>, usual: NoInfer<K>): [K, (way: K) => void] {
  const [path, navigate] = useLocation();
  const named = new URLSearchParams(useSearch()).get("way") ?? "";
  return [
    Object.hasOwn(ways, named) ? (named as K) : usual,
    (way) => navigate(`${path}?way=${way}`, { replace: true }),
  ];
}
