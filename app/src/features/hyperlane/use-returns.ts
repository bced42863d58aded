import type { Journal } from "../../hyperlane/return";
import { isReturn, type Return, withNews } from "../../hyperlane/trace";
import { deviceStore } from "../../state/storage";
import { useStored } from "../../state/use-stored";

/** Beyond this many, a new return pushes out those that have arrived. */
const KEPT = 5;

/** `all` has the newest first. */
export type Returns = Journal & { all: Return[] };

/** The returns that this browser has sent from one chain. */
export function useReturns(domain: number): Returns {
  const [stored = [], set] = useStored<Return[]>(deviceStore, "returns", (all) => all.every(isReturn));
  return {
    all: stored.filter((each) => each.domain === domain),
    add: (sent) =>
      set((all = []) => [sent, ...all].filter(({ stage }, at) => at < KEPT || stage !== "delivered")),
    update: (key, news) => set((all = []) => withNews(all, key, news)),
    remove: (key) => set((all = []) => all.filter((each) => each.key !== key)),
  };
}
