import { contractQuery } from "mars-sdk";
import type { ConfigResponse } from "mars-sdk/schema/delegator";
import { createContext, type ReactNode, useContext } from "preact/compat";
import { rich, t } from "../../i18n";
import { formatExactTime } from "../../money/time";
import { chainProposal } from "../../proposal/chain-queries";
import { type Ballot, type Reading, readPacked } from "../../proposal/read";
import { quote } from "../../proposal/text";
import { useAnswer } from "../../state/hooks";
import { Details } from "../../ui/problem";
import { RecipientWarnings } from "./recipient-warnings";
import { useCompared, useKnown } from "./use-reading";

const STATUSES: Record<number, string> = {
  1: t("Waiting for its deposit"),
  2: t("Open for voting"),
  3: t("Passed"),
  4: t("Rejected"),
  5: t("Passed, but failed to execute"),
};

/** A chain proposal can vote on another one, or on itself. */
const IsNested = createContext(false);

export const NotSimulated = () => (
  <p className="note">
    {t("The app does not simulate a chain proposal's messages. They may fail even if it passes.")}{" "}
    {t("For more checks, run marsd query gov chain-proposals.")}
  </p>
);

type Props = Ballot & { show: (messages: Reading[]) => ReactNode };

/** The proposal that a message votes on. */
export function ChainProposal({ proposal, delegator, show }: Props) {
  const isNested = useContext(IsNested);
  const config = useAnswer(delegator ? contractQuery<ConfigResponse>(delegator, { config: {} }) : undefined);
  const venue = delegator ? config.value?.venue : { chain: {} };
  const { value, error } = useAnswer(
    venue && "chain" in venue && !isNested ? chainProposal(proposal) : undefined,
  );
  const open = value?.status === 1 || value?.status === 2;
  const messages = useCompared(readPacked(useKnown(), value?.messages ?? []), open);

  const unreadable = (reason: string, details?: string) => (
    <div className="note bad">
      {rich("<b>Proposal {proposal}, which this votes on, cannot be read.</b> {reason}", {
        proposal,
        reason,
      })}
      <Details of={details} />
    </div>
  );
  if (isNested) return unreadable(t("It is nested too deeply."));
  if (venue && "contract" in venue)
    return unreadable(
      t("It belongs to another DAO, at {address}.", { address: quote(venue.contract.proposals) }),
    );
  const failure = venue ? error : config.error;
  if (failure?.includes("doesn't exist"))
    return unreadable(t("The chain has no such proposal. An unused number goes to whoever proposes next."));
  if (failure !== undefined) return unreadable("", failure);
  if (value === undefined) return <p className="note">{t("Loading the proposal that this votes on…")}</p>;
  return (
    <div className="chain-proposal">
      <h4>{t("Chain proposal {proposal}", { proposal })}</h4>
      <p>
        {value.title === undefined
          ? t("Its title cannot be read, because it is not valid text.")
          : rich("Its proposer's title, unverified: <code>{title}</code>", { title: quote(value.title) })}
      </p>
      <p className="dim">
        {STATUSES[value.status] ?? t("Unknown")}
        {value.ends > 0 && ` · ${t("End of the vote: {time}", { time: formatExactTime(value.ends) })}`}
      </p>
      {messages.length === 0 && <p>{t("A vote on the text alone")}</p>}
      <RecipientWarnings of={messages} />
      <IsNested value={true}>{show(messages)}</IsNested>
      {open && messages.length > 0 && <NotSimulated />}
    </div>
  );
}
