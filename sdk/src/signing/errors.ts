import { findRefusal, type Refusal } from "../refusal.js";
import { NodeError } from "../rpc.js";
import type { Pending } from "./follow.js";

/**
 * The transaction is in no block and never will be. It cost nothing, and it is safe to try again, unless it was
 * `replaced` by your own repetition of it.
 */
export class NotSent extends Error {
  override name = "NotSent";
  readonly reason: "no fee" | "expired" | "rejected" | "replaced" | "busy" | "wrong chain";

  constructor(reason: NotSent["reason"], message: string) {
    super(message);
    this.reason = reason;
  }
}

/** The chain rejected a message in simulation, as for a low balance or a bad address. Trying again does not help. */
export class WouldFail extends NodeError {
  override name = "WouldFail";
}

/** The transaction failed in a block. It cost its fee, and changed nothing else. */
export class TransactionFailed extends Error {
  override name = "TransactionFailed";
  readonly hash: string;
  /** The contract's reason, if a contract rejected it. */
  readonly refusal: Refusal | undefined;

  constructor(hash: string, log: string) {
    super(log);
    this.hash = hash;
    this.refusal = findRefusal(log);
  }
}

/** The transaction may have gone through, or still may. Do not send it again: pass `pending` to `follow`. */
export class OutcomeUnknown extends Error {
  override name = "OutcomeUnknown";
  readonly pending: Pending;
  /**
   * The hash of a transaction that succeeded with the same messages, memo and sequence. It is either a later version
   * of this one or another client's, and `follow` cannot tell which.
   */
  readonly lookalike?: string | undefined;

  constructor(pending: Pending, lookalike?: string, detail = "") {
    super(
      lookalike === undefined
        ? `Transaction ${pending.hash} was not found, but it may have gone through. ${detail}`.trim()
        : `Transaction ${lookalike} took the place of ${pending.hash}, and did the same. Check who sent it.`,
    );
    this.lookalike = lookalike;
    this.pending = pending;
  }
}
