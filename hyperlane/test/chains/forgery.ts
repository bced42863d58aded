// Messages and proofs that no honest validator would make.

import assert from "node:assert/strict";
import { decodeMessage, type TransferMessage } from "mars-sdk/hyperlane";
import { encodePacked, type Hex, type LocalAccount, zeroHash } from "viem";
import { proofOf } from "../../src/checkpoint.ts";
import type { Dispatch } from "../../src/deliver.ts";
import { signCheckpoint, TestValidators } from "../../src/dev/validators.ts";
import { prefixed } from "../../src/hex.ts";

type Deliverable = Dispatch & { to: { process(message: TransferMessage, proof: Hex): Promise<unknown> } };

/** How a kind of chain words its refusals. */
export type Reasons = Record<"signers" | "tooFew" | "destination" | "sender" | "replay", RegExp>;

export const ON_MARS: Reasons = {
  signers: /no_quorum/,
  tooFew: /no_quorum.*value 2, limit 3/,
  destination: /bad_message.*wrong destination/,
  sender: /bad_message.*wrong sender/,
  replay: /already been delivered/,
};

export const ON_EVM: Reasons = {
  signers: /!threshold/,
  // The module reads past the end of the metadata, which reverts without a text.
  tooFew: /Execution reverted for an unknown reason/,
  destination: /Mailbox: unexpected destination/,
  sender: /Enrolled router does not match/,
  replay: /Mailbox: already delivered/,
};

export const STRANGER = "07".repeat(20).padStart(64, "0");

export function altered<T extends Dispatch>(original: T, changes: Partial<TransferMessage>): T {
  const { nonce, origin, sender, destination, router, recipient, amount } = {
    ...original.message,
    ...changes,
  };
  const message = decodeMessage(
    encodePacked(
      ["uint8", "uint32", "uint32", "bytes32", "uint32", "bytes32", "bytes32", "uint256"],
      [3, nonce, origin, prefixed(sender), destination, prefixed(router), prefixed(recipient), amount],
    ),
  );
  return { ...original, message, leaf: { ...original.leaf, domain: origin, id: prefixed(message.id) } };
}

/** Submits a message with these keys' signatures of its leaf. No chain can check the root. */
export async function submit({ to, message, leaf }: Deliverable, keys: LocalAccount[]): Promise<void> {
  const checkpoint = { ...leaf, root: zeroHash };
  const signatures = await Promise.all(keys.slice(0, 3).map((key) => signCheckpoint(key, checkpoint)));
  await to.process(message, proofOf(checkpoint, signatures));
}

/** Checks that forged and misdirected copies of a transfer fail, delivers it, and checks that replays fail. */
export async function cheatAround(
  real: Deliverable,
  { keys }: TestValidators,
  reasons: Reasons,
  deliver: () => Promise<unknown>,
): Promise<void> {
  const { message: larger } = altered(real, { amount: real.message.amount + 1n });
  const two = keys.slice(0, 2);
  await assert.rejects(submit(real, new TestValidators("strangers", "").keys), reasons.signers);
  await assert.rejects(submit(real, two), reasons.tooFew);
  await assert.rejects(submit(real, [...two, ...two.slice(1)]), reasons.signers);
  await assert.rejects(submit({ ...real, message: larger }, keys), reasons.signers);
  // Honest validators sign these too, because anybody can send anything through a mailbox.
  await assert.rejects(submit(altered(real, { destination: 7 }), keys), reasons.destination);
  await assert.rejects(submit(altered(real, { sender: STRANGER }), keys), reasons.sender);
  await deliver();
  await assert.rejects(submit(real, keys), reasons.replay);
  await assert.rejects(submit(real, keys.slice(2)), reasons.replay);
}
