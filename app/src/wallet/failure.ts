import { findRefusal, NodeError, type Refusal, Unreachable } from "mars-sdk";
import type { NotSent } from "mars-sdk/signing";

import { UserError } from "../i18n/user-error";
import { NOT_LOADED } from "../state/not-loaded";
import { AccountChanged } from "./account-changed";

/** How nodes, browsers and contracts without a code word the errors that users meet. The first match counts. */
const PATTERNS = [
  ["no funds", /insufficient funds|Cannot Sub with/],
  ["blocked address", /is not allowed to receive funds/],
  ["too large", /number too large|Overflow|out of range/],
  ["out of gas", /out of gas|ErrorOutOfGas/],
  // Injective's words. If the issuer's hook fails instead of refusing, the cause stands between them.
  ["blocked by issuer", /by EVM hook(: restricted action|$)|^(?!.*EVM hook).*: restricted action/s],
  ["locked", /\b(is|store) locked/i],
  ["offline", /Failed to fetch|NetworkError|Load failed/],
] as const;

export type FailureCode =
  | (typeof PATTERNS)[number][0]
  | Exclude<NotSent["reason"], "rejected">
  | "declined"
  | "unreachable"
  | "account changed"
  | "other tab"
  | "fee too low"
  | "not loaded"
  | "other";

/** Why something did not happen. `text` is raw, except about a recipient or from a `UserError`. actions/explain.ts has the words. */
export type Failure =
  | { kind: "refused"; refusal: Refusal; contract?: string | undefined }
  | { kind: "recipient"; address: string; text: string }
  | { kind: FailureCode | "worded"; text?: string };

/** Classifies an error, or the log of a transaction. Signing errors are known by name, since their code loads late. */
export function failure(error: unknown, contract?: string): Failure {
  // Not every wallet throws an `Error`.
  const { name, reason, message: text = String(error) }: Partial<NotSent> = Object(error);
  const isNotSent = name === "NotSent";
  if (isNotSent && reason && reason !== "rejected") return { kind: reason };
  if (error instanceof Unreachable) return { kind: "unreachable", text };
  if (error instanceof AccountChanged) return { kind: "account changed" };
  if (error instanceof UserError) return { kind: "worded", text };
  if (text === NOT_LOADED) return { kind: "not loaded" };
  const refusal = findRefusal(text);
  if (refusal !== undefined) return { kind: "refused", refusal, contract };
  if (isNotSent && /insufficient funds/.test(text)) return { kind: "no fee" };
  if (isNotSent && /insufficient fee/.test(text)) return { kind: "fee too low" };
  const ofChain = isNotSent || error instanceof NodeError || name === "TransactionFailed" || error === text;
  if (!ofChain && /reject|denied|declined|cancell?ed/i.test(text)) return { kind: "declined" };
  return { kind: PATTERNS.find(([, pattern]) => pattern.test(text))?.[0] ?? "other", text };
}
