import { type Calls, findRefusal, type Network, NodeError, type Refusal, Unreachable } from "mars-sdk";
import { NotSent, TransactionFailed } from "mars-sdk/signing";

import { NOT_LOADED } from "../state/not-loaded";
import { AccountChanged } from "./account-changed";
import { PasskeyError, withWayOut } from "./passkey/error";

/** Why a transaction did not happen. */
export type Failure =
  | { kind: "refused"; refusal: Refusal; contract?: string | undefined }
  | {
      kind:
        | "declined"
        | "unreachable"
        | "account changed"
        | "no funds"
        | "fee too low"
        | Exclude<NotSent["reason"], "rejected" | "no fee">;
    }
  | { kind: "no fee" }
  | { kind: "not loaded" }
  | { kind: "passkey" | "other"; text: string };

/** The contract that the last of these calls goes to, directly or through a token. */
export function calledContract(network: Network, calls: Calls): string | undefined {
  const last = (Array.isArray(calls) ? calls : calls(0)).at(-1);
  if (last === undefined || !("contract" in last)) return undefined;
  const { send } = last.msg as { send?: { contract?: string } };
  return network.contractAt(send?.contract ?? last.contract);
}

/** Classifies an error of the chain or of a wallet. */
export function failure(error: unknown, contract?: string): Failure {
  if (error instanceof NotSent && error.reason !== "rejected") return { kind: error.reason };
  if (error instanceof Unreachable) return { kind: "unreachable" };
  if (error instanceof AccountChanged) return { kind: "account changed" };
  if (error instanceof PasskeyError) return { kind: "passkey", text: withWayOut(error) };
  // Not every wallet throws an `Error`.
  const text = (error as Partial<Error> | undefined)?.message ?? String(error);
  if (text === NOT_LOADED) return { kind: "not loaded" };
  const refusal = findRefusal(text);
  if (refusal !== undefined) return { kind: "refused", refusal, contract };
  if (/insufficient funds/.test(text)) return { kind: error instanceof NotSent ? "no fee" : "no funds" };
  if (error instanceof NotSent && /insufficient fee/.test(text)) return { kind: "fee too low" };
  const ofChain = [NodeError, NotSent, TransactionFailed].some((type) => error instanceof type);
  return !ofChain && /reject|denied|declined|cancell?ed/i.test(text)
    ? { kind: "declined" }
    : { kind: "other", text };
}

/** Whether the cause lies in the transaction itself, rather than in a node or a wallet. */
export const willRecur = (why: Failure): boolean =>
  why.kind === "other"
    ? /failed to execute message/.test(why.text)
    : ["refused", "no fee", "no funds"].includes(why.kind);
