import type { ProposalResponse, TimelockReason } from "mars-sdk/schema/governance";
import type { ReactNode } from "preact/compat";
import { rich } from "../../i18n";
import { formatDuration } from "../../money/time";
import { useAnswer, useApp } from "../../state/hooks";

const WAITS: Record<TimelockReason, (duration: string) => ReactNode> = {
  standard: (duration) => rich("Once queued, it waits <b>{duration}</b>.", { duration }),
  doubled: (duration) =>
    rich("Once queued, it waits <b>{duration}</b>, twice as long as usual.", { duration }),
  handover: (duration) =>
    rich("Once queued, it waits <b>{duration}</b>, so that holders who disagree can exit first.", {
      duration,
    }),
  beyond_veto: (duration) =>
    rich("Once queued, it waits <b>{duration}</b>, because it cannot be vetoed.", { duration }),
};

/** How long a proposal with these messages would wait if it were queued now. */
export function Timelock({ messages }: { messages: ProposalResponse["messages"] }) {
  const { network } = useApp();
  const query = messages.length > 0 ? network.query("governance", { timelock: { messages } }) : undefined;
  const timelock = useAnswer(query).value;
  if (timelock === undefined) return null;
  return <p>{WAITS[timelock.reason](formatDuration(timelock.seconds))}</p>;
}
