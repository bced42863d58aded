import type { ProposalResponse, TimelockReason } from "../chain/schema/governance";
import { formatDuration } from "../money/time";
import { useAnswer, useApp } from "./hooks";

const REASONS: Record<TimelockReason, string> = {
  standard: "",
  doubled: ", twice as long as usual",
  handover: ", because it can replace code, an admin or an owner, or change how assets are valued",
  beyond_veto: ", because it cannot be vetoed",
};

/** How long a proposal with these messages would wait if it were queued now. */
export function Timelock({ messages }: { messages: ProposalResponse["messages"] }) {
  const { network } = useApp();
  const query = messages.length > 0 ? network.query("governance", { timelock: { messages } }) : undefined;
  const timelock = useAnswer(query).value;
  if (timelock === undefined) return null;
  return (
    <p>
      Once queued, it waits <b>{formatDuration(timelock.seconds)}</b>
      {REASONS[timelock.reason]}.
    </p>
  );
}
