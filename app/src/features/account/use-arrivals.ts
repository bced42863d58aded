import { latestBlock } from "mars-sdk";
import { useRef, useState } from "preact/compat";
import { Feed } from "../../chain/feed";
import { incomingSearches } from "../../chain/history";
import { isSignedBy, type Move, movesFor } from "../../chain/moves";
import { type Answered, useApp, useClosePace } from "../../state/hooks";
import { useAccountLoad } from "../activity/use-account-load";

/** In case the index lags far behind the balance, in milliseconds. */
const EVERY = 15_000;
const MAX_TRANSACTIONS = 100;

/** The moves that others' transactions have made on an account since the component appeared. */
export function useArrivals(address: string): Answered<Move[]> {
  const { live, network } = useApp();
  useClosePace();
  const [visit] = useState(Math.random);
  const feed = useRef<Feed>(undefined);
  const load = async (): Promise<Move[]> => {
    if (feed.current === undefined) {
      // The block on screen can be older than a payment that was made before the request.
      const { height } = await latestBlock(live.rpc);
      feed.current ??= new Feed(live, incomingSearches(address), Math.max(height, live.block?.height ?? 0));
    }
    const { transactions } = await feed.current.read(MAX_TRANSACTIONS);
    return transactions.flatMap(({ tx_result: { code, events } }) =>
      code || isSignedBy(events, address) ? [] : movesFor(network, events, address),
    );
  };
  return useAccountLoad(address, ["arrivals", address, visit], load, EVERY);
}
