// Hyperlane's message format, with a token transfer as its body.

import type { Network } from "../network.js";
import { type Event, findEvents } from "../transaction.js";
import { fromHex } from "../wire.js";
import { HyperlaneError } from "./error.js";
import { bare, keccak } from "./hex.js";

export type TransferMessage = {
  /** The Keccak-256 hash of `bytes`. */
  id: string;
  /** The whole message. */
  bytes: string;
  nonce: number;
  origin: number;
  /** The router on the origin chain. */
  sender: string;
  destination: number;
  /** The router on the destination chain. */
  router: string;
  recipient: string;
  amount: bigint;
};

const VERSION = 3;
const LENGTH = 141;

/** Bytes after the amount count only for the ID, as in the contract. */
export function decodeMessage(hex: string): TransferMessage {
  const bytes = bare(hex);
  if (/[^\da-f]/.test(bytes) || bytes.length % 2 !== 0)
    throw new HyperlaneError("bad_message", "The message is not hexadecimal.");
  if (bytes.length < 2 * LENGTH)
    throw new HyperlaneError(
      "bad_message",
      `The message has ${bytes.length / 2} bytes, but needs ${LENGTH}.`,
    );
  let end = 0;
  const take = (count: number): string => {
    end += 2 * count;
    return bytes.slice(end - 2 * count, end);
  };
  const number = (count: number): number => Number.parseInt(take(count), 16);
  const version = number(1);
  if (version !== VERSION)
    throw new HyperlaneError("bad_message", `The message has version ${version} instead of ${VERSION}.`);
  return {
    id: keccak(fromHex(bytes)),
    bytes,
    nonce: number(4),
    origin: number(4),
    sender: take(32),
    destination: number(4),
    router: take(32),
    recipient: take(32),
    amount: BigInt(`0x${take(32)}`),
  };
}

/** The transfers that a transaction on this chain sent. */
export const sentMessages = (network: Network, events: readonly Event[]): TransferMessage[] =>
  findEvents(events, network.address("hyperlane"), "mailbox_dispatch").map(({ message }) =>
    decodeMessage(message),
  );
