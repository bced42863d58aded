// Mints or sells USDM from another chain, with one ICS-20 transfer to the gateway.

import type { Network } from "./network.js";
import { lossAt } from "./recipient.js";
import type { Route } from "./routes.js";
import type { Forward, Memo } from "./schema/memo.js";

export type GatewayOrder = {
  /** Sells USDM through these pools. Without a route, the gateway mints USDM with what it receives. */
  route?: Route;
  /** The least to receive, in base units. */
  minOut: bigint;
  /** Last block time at which the order is carried out, in Unix seconds. */
  deadline: number;
  /** An address on the gateway's chain. It gets the result, or its refund if forwarding fails. */
  owner: string;
  /** Sends the result on, by default over the channel of arrival. `timeout` is a duration in seconds. */
  forward?: Forward;
};

/** The receiver and the memo of the transfer. Never send to this receiver without the memo. */
export function gatewayOrder(network: Network, order: GatewayOrder): { receiver: string; memo: string } {
  const { route, deadline, owner, forward } = order;
  if (!network.isAddress(owner) || lossAt(network, owner) !== undefined) {
    throw new RangeError(`${owner} is not an account on ${network.file.chain_id}`);
  }
  const receiver = network.address("gateway");
  const min_out = order.minOut.toString();
  const action = route === undefined ? { mint: { min_out } } : { sell: { route, min_out } };
  const mars = { action, deadline, owner, ...(forward && { forward }) };
  return { receiver, memo: JSON.stringify({ dest_callback: { address: receiver }, mars } satisfies Memo) };
}
