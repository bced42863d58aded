import { BaseError } from "viem";

export type FailureCode =
  | "input"
  | "no_answer"
  | "wrong_chain"
  | "mismatch"
  | "unreadable"
  | "not_found"
  | "bad_location"
  | "bad_checkpoint"
  | "no_quorum"
  | "unsupported"
  | "not_sent"
  | "reverted"
  | "outcome_unknown"
  | "local_chain";

export class Failure extends Error {
  override name = "Failure";
  readonly code: FailureCode;

  constructor(code: FailureCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** An error's cause. viem's full message would include the node's URL, which often holds an API key. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof BaseError)) return error instanceof Error ? error.message : String(error);
  const summary = error.shortMessage.replaceAll("\n", " ");
  return !error.details || summary.includes("reverted") ? summary : `${summary} ${error.details}`;
}
