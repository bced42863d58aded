import type { Tally as Votes } from "mars-sdk/schema/governance";
import { t } from "../../i18n";
import { format, max, ratio } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";

const whole = (amount: bigint | string) => format(BigInt(amount), 6, 0);

/** Votes for and against on one scale, with the quorum marked. */
export function Tally({ tally, quorum }: { tally: Votes; quorum: string }) {
  const [votes, against, mark] = [BigInt(tally.votes_for), BigInt(tally.against), BigInt(quorum)];
  const end = (max(votes, against, mark) * 12n) / 10n;
  const width = (amount: bigint) => `${100 * ratio(amount, end)}%`;
  const label = t("{votes} XMS for, {against} against, {mark} needed", {
    votes: whole(votes),
    against: whole(against),
    mark: whole(mark),
  });
  return (
    <div className="tally" role="img" aria-label={label}>
      <i className="for" style={{ backgroundSize: width(votes) }} />
      <i className="against" style={{ backgroundSize: width(against) }} />
      <em style={{ left: width(mark) }} />
      {/* Shifted back by the same share of its own width, it stays below the mark and within the scale. */}
      <span style={{ left: width(mark), translate: `-${width(mark)}` }}>
        {t("{amount} needed", { amount: whole(mark) })}
      </span>
    </div>
  );
}

/** The state of the vote in words. `circulating` is given if the proposal needs a majority of those votes. */
export function standing({ votes_for, against }: Votes, quorum: string, circulating?: Votes | null): string {
  const missing = BigInt(quorum) - BigInt(votes_for);
  if (missing > 0n) return t("{amount} more votes needed", { amount: whole(missing) });
  if (BigInt(against) > BigInt(votes_for)) return t("Failing: more votes against than for");
  if (circulating && BigInt(circulating.votes_for) <= BigInt(circulating.against)) {
    return t("Failing: no majority of circulating XMS");
  }
  return t("Passing");
}

/** Why a proposal was defeated. If these votes were enough, only the circulating majority can be missing. */
export function whyDefeated({ votes_for, against }: Votes, quorum: string): string {
  const missing = BigInt(quorum) - BigInt(votes_for);
  if (missing > 0n) return t("Rejected: {amount} votes short of the quorum", { amount: whole(missing) });
  if (BigInt(against) > BigInt(votes_for)) return t("Rejected: more votes against than for");
  return t("Rejected: no majority of circulating XMS");
}

/** The votes cast with circulating XMS, if the proposal needs a majority of them. */
export function useCirculating(proposal: number): Votes | null | undefined {
  const { network } = useApp();
  return useAnswer(network.query("governance", { circulating_votes: { proposal } })).value?.tally;
}
