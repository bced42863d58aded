// Everything that needs CosmJS. It is loaded when a wallet is connected.

import { type Calls, type Network, UnsafeRecipient } from "mars-sdk";
import { lossWarning } from "../actions/loss";
import { failure as classify, type Failure } from "./failure";

export { follow, followBidding, OutcomeUnknown, plan, Sender, TransactionFailed } from "mars-sdk/signing";
export { extraGas } from "./extra-gas";
export { withWayOut } from "./passkey/error";

/** Why a transaction was not sent, or failed. A recipient is worded here, so that pages need not load those texts. */
export const failure = (error: unknown, contract?: string): Failure =>
  error instanceof UnsafeRecipient
    ? { kind: "recipient", address: error.address, text: lossWarning(error.loss) }
    : classify(error, contract);

/** The contract that the last of these calls goes to, directly or through a token. */
export function calledContract(network: Network, calls: Calls): string | undefined {
  const last = (Array.isArray(calls) ? calls : calls(0)).at(-1);
  if (last === undefined || !("contract" in last)) return undefined;
  const { send } = last.msg as { send?: { contract?: string } };
  return network.contractAt(send?.contract ?? last.contract);
}

/** Whether the cause lies in the transaction itself, rather than in a node or a wallet. */
export const willRecur = (why: Failure): boolean =>
  why.kind === "refused" ||
  why.kind === "recipient" ||
  ["no fee", "no funds"].includes(why.kind) ||
  /failed to execute message/.test(why.text ?? "");
