import { latestBlock } from "mars-sdk";
import { useRef, useState } from "preact/compat";
import { Feed } from "../../chain/feed";
import { incomingSearches } from "../../chain/history";
import { isDirect, isSignedBy, type Move, movesFor } from "../../chain/moves";
import { type Answered, useApp, useClosePace } from "../../state/hooks";
import { useAccountLoad } from "../activity/use-account-load";

/** In case the index lags far behind the balance, in milliseconds. */
const EVERY = 15_000;
const MAX_TRANSACTIONS = 100;
/** Nobody scans a code and pays it faster than this, in milliseconds. */
const PROMPT = 2_000;

type Arrivals = {
  paid: Move[];
  /** These may be the account's own money, or older than the request. */
  unsure: Move[];
  /** The app knows no block from before the request, so a payment may be missing. */
  hasGap: boolean;
};

/** The moves that others' transactions have made on an account since the component appeared. */
export function useArrivals(address: string): Answered<Arrivals> {
  const { live, network } = useApp();
  useClosePace();
  const [shown] = useState(() => ({ at: Date.now(), height: live.block?.height }));
  const watch = useRef<{ feed: Feed; start: number; hasGap: boolean }>(undefined);
  const load = async (): Promise<Arrivals> => {
    if (watch.current === undefined) {
      // The block on screen can be older than a payment that was made before the request.
      const start = Math.max((await latestBlock(live.rpc)).height, shown.height ?? 0);
      // A late answer can be newer than the payment of this one.
      const after = Date.now() - shown.at < PROMPT ? start : shown.height;
      const feed = new Feed(live, incomingSearches(address), after ?? start);
      watch.current ??= { feed, start, hasGap: after === undefined };
    }
    const { feed, start, hasGap } = watch.current;
    const arrivals: Arrivals = { paid: [], unsure: [], hasGap };
    for (const { height, tx_result } of (await feed.read(MAX_TRANSACTIONS)).transactions) {
      const { code, events } = tx_result;
      if (code || isSignedBy(events, address)) continue;
      const isSure = Number(height) > start && isDirect(network, events, address);
      arrivals[isSure ? "paid" : "unsure"].push(...movesFor(network, events, address));
    }
    return arrivals;
  };
  return useAccountLoad(address, ["arrivals", address, shown], load, EVERY);
}
