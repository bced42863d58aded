// Carries a transfer from one end of a route to the other.

import type { TransferMessage } from "mars-sdk/hyperlane";
import type { Address, Hex } from "viem";
import type { Leaf } from "./checkpoint.ts";
import { Failure } from "./errors.ts";
import { gatherProof, type Locations, type Quorum } from "./quorum.ts";
import type { StorageOptions } from "./storage.ts";

export type Dispatch = { message: TransferMessage; leaf: Leaf };

/** A transaction that paid a transfer, and what it left for later installments, in uusdm. */
export type Payment = { hash: string; unpaid: bigint };

/** One end of a route. */
export interface End {
  readonly name: string;
  /** The transfers that a transaction sent to the other end. Undefined if the node's index lacks it. */
  dispatchesIn(hash: string): Promise<Dispatch[] | undefined>;
  locationsOf(validators: readonly Address[]): Promise<Locations>;
  hasDelivered(message: TransferMessage): Promise<boolean>;
  quorumFor(message: TransferMessage): Promise<Quorum>;
  process(message: TransferMessage, proof: Hex): Promise<Payment>;
}

export const missingAnnounce = (chain: string) =>
  new Failure(
    "input",
    `A return needs --announce: the validatorAnnounce of ${chain} in Hyperlane's registry.`,
  );

export type Transfer = Dispatch & { from: End; to: End };

/** The transfers of a transaction, whichever end it is on. */
export async function findTransfers(hash: string, one: End, other: End): Promise<Transfer[]> {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ] as const) {
    const dispatches = await from.dispatchesIn(hash);
    if (dispatches === undefined) continue;
    if (dispatches.length > 0) return dispatches.map((dispatch) => ({ ...dispatch, from, to }));
    throw new Failure("not_found", `This transaction on ${from.name} sent no USDM to ${to.name}.`);
  }
  throw new Failure(
    "not_found",
    `The nodes of ${one.name} and ${other.name} do not list ${hash}. An index can be incomplete, so try other nodes before you send the transfer again.`,
  );
}

/** Delivers a transfer, or its next installment. Returns undefined if it has already arrived. */
export async function deliver(
  { from, to, message, leaf }: Transfer,
  storage: StorageOptions,
): Promise<Payment | undefined> {
  if (await to.hasDelivered(message)) return undefined;
  const quorum = await to.quorumFor(message);
  const locations = await from.locationsOf(quorum.validators);
  return to.process(message, await gatherProof(leaf, quorum, locations, storage));
}
