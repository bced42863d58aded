// Mints or sells USDM from another chain, with one ICS-20 transfer to the gateway.

import type { Network } from "./network.js";
import { lossAt } from "./recipient.js";
import type { Route } from "./routes.js";
import type { Forward, Memo } from "./schema/memo.js";

export type GatewayOrder = {
  /** Sells USDM through these pools. Without a route, the gateway mints USDM with what it receives. */
  route?: Route;
  /** The minimum to receive, in base units. */
  minOut: bigint;
  /** Last block time at which the order can execute, in Unix seconds. */
  deadline: number;
  /** An address on the gateway's chain. It gets the result, or its refund if forwarding fails. */
  owner: string;
  /** Forwards the result, by default over the inbound channel. `timeout` is a duration in seconds. */
  forward?: Forward;
};

/** The end of the year 9999. A later deadline was probably given in milliseconds. */
const MAX_DEADLINE = 253_402_300_799;

function assertWithin(name: string, value: number | bigint, min: number, max: number | bigint): void {
  if (!/^\d+$/.test(String(value)) || value < min || value > max) {
    throw new RangeError(`${name} must be an integer from ${min} to ${max}, not ${value}`);
  }
}

/** Applies the gateway contract's limits. */
function checkForward({ receiver, timeout, memo }: Forward): void {
  const bytes = (text: string) => new TextEncoder().encode(text).length;
  assertWithin("the byte length of forward.receiver", bytes(receiver), 1, 256);
  assertWithin("the byte length of forward.memo", bytes(memo ?? ""), 0, 4_096);
  if (timeout != null) assertWithin("forward.timeout (seconds)", timeout, 1, 7 * 86_400);
}

/**
 * The receiver and the memo of the transfer. Never send to this receiver without the memo.
 * Throws `RangeError` if the order is malformed.
 */
export function gatewayOrder(network: Network, order: GatewayOrder): { receiver: string; memo: string } {
  const { route, deadline, owner, forward } = order;
  if (!network.isAddress(owner) || lossAt(network, owner) !== undefined) {
    throw new RangeError(`${owner} is not an account on ${network.file.chain_id}`);
  }
  assertWithin("minOut", order.minOut, 0, 2n ** 128n - 1n);
  assertWithin("deadline (Unix seconds)", deadline, 1, MAX_DEADLINE);
  if (route?.length === 0) throw new RangeError("route must have at least one pool");
  if (forward) checkForward(forward);
  const receiver = network.address("gateway");
  const min_out = order.minOut.toString();
  const action = route === undefined ? { mint: { min_out } } : { sell: { route, min_out } };
  const mars = { action, deadline, owner, ...(forward && { forward }) };
  return { receiver, memo: JSON.stringify({ dest_callback: { address: receiver }, mars } satisfies Memo) };
}
