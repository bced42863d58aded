import type { Status } from "mars-sdk/schema/governance";

import { formatDuration } from "../money/time";

type Dated = { status: Status; starts: number; ends: number; eta?: number | null };

/** The status of a proposal, with the time until the next step. */
export function statusText({ status, starts, ends, eta }: Dated, now: number): string {
  switch (status) {
    case "pending":
      return `Voting starts in ${formatDuration(starts - now)}`;
    case "active":
      return `${formatDuration(ends - now)} left to vote`;
    case "succeeded":
      return "Passed";
    case "queued":
      return `Can be executed in ${formatDuration((eta ?? now) - now)}`;
    case "ready":
      return "Ready to execute";
    case "executed":
      return "Executed";
    case "defeated":
      return "Rejected";
    case "expired":
      return "Expired: not executed in time";
    case "vetoed":
      return "Vetoed by the guardian";
    case "cancelled":
      return "Cancelled";
  }
}
