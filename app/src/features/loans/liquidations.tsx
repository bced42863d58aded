import { type Event, findEvents } from "mars-sdk";
import { Link } from "wouter-preact";
import { loanSearch, searchTransactions } from "../../chain/history";
import { blockTime } from "../../chain/past";
import { formatTime } from "../../money/time";
import { useApp, useLoad, useNow } from "../../state/hooks";

const LISTED = 3;
/** In seconds. */
const RECENT = 14 * 86_400;
/** In milliseconds. */
const EVERY = 15_000;

/** A borrower's recent liquidations and foreclosures, which may have left no loan to show. */
export function Liquidations({ borrower }: { borrower: string }) {
  const { live, network } = useApp();
  const now = useNow();
  const load = async () => {
    const found = await searchTransactions(live, loanSearch(network, "mars_liquidated", borrower), 1, LISTED);
    if (found.length === 0) return [];
    const { describe } = await import("../../chain/describe");
    const isOwn = (event: Event) =>
      findEvents([event], network.address("fixed-income"), "mars_liquidated")[0]?.borrower === borrower;
    return Promise.all(
      found.map(async ({ hash, height, tx_result }) => ({
        hash,
        time: await blockTime(live, Number(height)),
        told: describe(network, tx_result.events.filter(isOwn), borrower),
      })),
    );
  };
  const { value = [] } = useLoad(["liquidations", borrower], load, { every: EVERY });
  return value.map(
    ({ hash, time, told }) =>
      told.length > 0 &&
      time !== null &&
      time > now - RECENT && (
        <p key={hash} className="note warn">
          <b>{formatTime(time, now)}</b> <Link href={`/tx/${hash}`}>{told.join(" · ")}</Link>
        </p>
      ),
  );
}
