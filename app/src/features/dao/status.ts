import type { Status } from "mars-sdk/schema/governance";
import { t } from "../../i18n";
import { formatDuration } from "../../money/time";

type Dated = { status: Status; starts: number; ends: number; eta?: number | null };

/** The status of a proposal, with the time until the next step. */
export function statusText({ status, starts, ends, eta }: Dated, now: number): string {
  switch (status) {
    case "pending":
      return t("Voting starts in {duration}", { duration: formatDuration(starts - now) });
    case "active":
      return t("{duration} left to vote", { duration: formatDuration(ends - now) });
    case "succeeded":
      return t("Passed");
    case "queued":
      if (eta != null && eta <= now) return t("Its timelock needs more blocks");
      return t("Can be executed in {duration}", { duration: formatDuration((eta ?? now) - now) });
    case "ready":
      return t("Ready to execute");
    case "executed":
      return t("Executed");
    case "defeated":
      return t("Rejected");
    case "expired":
      return t("Expired: not executed in time");
    case "vetoed":
      return t("Vetoed by the guardian");
    case "cancelled":
      return t("Cancelled");
  }
}
