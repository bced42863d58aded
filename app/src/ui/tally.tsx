import type { Tally as Votes } from "mars-sdk/schema/governance";

import { format, max, ratio } from "../money/amount";
import { useAnswer, useApp } from "./hooks";

const whole = (amount: bigint | string) => format(BigInt(amount), 6, 0);

/** Votes for and against on one scale, with the quorum marked. */
export function Tally({ tally, quorum }: { tally: Votes; quorum: string }) {
  const [votes, against, mark] = [BigInt(tally.votes_for), BigInt(tally.against), BigInt(quorum)];
  const end = (max(votes, against, mark) * 12n) / 10n;
  const width = (amount: bigint) => `${100 * ratio(amount, end)}%`;
  const label = `${whole(votes)} XMS for, ${whole(against)} against, ${whole(mark)} needed`;
  return (
    <div className="tally" role="img" aria-label={label}>
      <i className="for" style={{ width: width(votes) }} />
      <i className="against" style={{ width: width(against) }} />
      <em style={{ left: width(mark) }}>
        <span>{whole(mark)} needed</span>
      </em>
    </div>
  );
}

/** The state of the vote in words. `circulating` is given if the proposal needs a majority of those votes. */
export function standing({ votes_for, against }: Votes, quorum: string, circulating?: Votes | null): string {
  const missing = BigInt(quorum) - BigInt(votes_for);
  if (missing > 0n) return `${whole(missing)} more votes needed`;
  if (BigInt(against) > BigInt(votes_for)) return "Failing: more votes against than for";
  if (circulating && BigInt(circulating.votes_for) <= BigInt(circulating.against)) {
    return "Failing: no majority of circulating XMS";
  }
  return "Passing";
}

/** The votes cast with circulating XMS, if the proposal needs a majority of them. */
export function useCirculating(proposal: number): Votes | null | undefined {
  const { network } = useApp();
  return useAnswer(network.query("governance", { circulating_votes: { proposal } })).value?.tally;
}
