// Writes orders for the gateway: as the memo of a transfer from another chain, or as a call on this one.

import type { AssetAmount } from "./amount.js";
import { assertNotHex } from "./ibc.js";
import { ethereumKeyType } from "./keys.js";
import type { Call } from "./message.js";
import { type Asset, assetKey, type Network, type NetworkFile } from "./network.js";
import { bech32Bytes } from "./recipient/address.js";
import { checked } from "./recipient/check.js";
import type { GiftOptions } from "./recipient/loss.js";
import type { Action, Forward, Memo, Order } from "./schema/memo.js";
import type { Route } from "./trade/router.js";

/** What the gateway does with a coin. `quoteGateway` and `quoteGatewayPayment` give it its limits. */
export type GatewayAction = Action;

/** A short form of an order that mints or sells. */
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

function assertWithin(
  name: string,
  value: number | bigint | string,
  min: number,
  max: number | bigint,
): void {
  if (!/^\d+$/.test(String(value)) || BigInt(value) < min || BigInt(value) > max) {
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

function checkAction(network: Network, action: Action): void {
  const checkMinimum = ({ min_out }: { min_out: string }, least = 0) =>
    assertWithin("minOut", min_out, least, 2n ** 128n - 1n);
  if ("mint" in action) checkMinimum(action.mint);
  else if ("exit" in action) checkMinimum(action.exit, 1);
  else if ("sell" in action) {
    checkMinimum(action.sell);
    checkRoute(action.sell.route);
  } else if ("buy" in action) {
    checkMinimum(action.buy);
    checkRoute(action.buy.route, network.asset("USDM"));
  } else if ("buy_and_pay" in action) checkRoute(action.buy_and_pay.route, network.asset("USDM"));
  else if (!("pay" in action)) throw new RangeError(`the gateway has no action "${Object.keys(action)}"`);
}

function checkRoute(route: Route, end?: Asset): void {
  const last = route.at(-1);
  if (last === undefined) throw new RangeError("route must have at least one pool");
  if (end && assetKey(last.ask) !== end.key) {
    throw new RangeError(`route must end in the ${end.symbol} token, not in ${assetKey(last.ask)}`);
  }
}

/** Whether `owner` is an Ethereum-style `receiver` with another prefix. No key has both addresses. */
function isReencoded({ file }: Network, owner: string, receiver: string): boolean {
  if (ethereumKeyType(file) !== undefined) return false;
  const payload = owner.slice(owner.lastIndexOf("1") + 1, -6);
  const remote = receiver.trim().toLowerCase();
  const matches = (other: NetworkFile) =>
    ethereumKeyType(other) !== undefined && remote.startsWith(`${other.bech32_prefix}1${payload}`);
  return remote === `0x${bech32Bytes(owner)}` || (file.mars.chains ?? []).some(matches);
}

/** Leaves out any other fields, which the gateway would reject. */
function validated(network: Network, { action, deadline, owner, forward }: Order): Order {
  if (!network.isAddress(owner)) {
    throw new RangeError(`${owner} is not an account on ${network.file.chain_id}`);
  }
  checkAction(network, action);
  assertWithin("deadline (Unix seconds)", deadline, 1, MAX_DEADLINE);
  if (!forward) return { action, deadline, owner };
  if ("pay" in action || "buy_and_pay" in action)
    throw new RangeError("an order that pays an invoice cannot have a forward");
  checkForward(forward);
  if (isReencoded(network, owner, forward.receiver)) {
    throw new RangeError(
      `No key can sign for both ${owner} and ${forward.receiver}. Ask the wallet for each.`,
    );
  }
  assertNotHex(forward.receiver);
  return { action, deadline, owner, forward };
}

function orderCall(network: Network, order: Order, options: GiftOptions): Call {
  return checked(network, network.call("gateway", { order }), options);
}

function inFull({ route, minOut, ...order }: GatewayOrder): Order {
  const min_out = `${minOut}`;
  return { ...order, action: route === undefined ? { mint: { min_out } } : { sell: { route, min_out } } };
}

/**
 * The receiver and the memo of the transfer. Never send to this receiver without the memo.
 * Throws `RangeError` if the order is malformed or forwards to a `0x…` address, and without `gift`, `UnsafeRecipient`
 * if its owner or receiver would lose the funds. With `gift`, pass the whole result into the transfer.
 *
 * Ask the wallet for the `owner`. Nobody can sign for an Injective or Ethereum address with a changed prefix.
 */
export function gatewayOrder(
  network: Network,
  order: GatewayOrder | Order,
  options: GiftOptions = {},
): { receiver: string; memo: string } & GiftOptions {
  const mars = validated(network, "minOut" in order ? inFull(order) : order);
  const { contract: receiver, gift } = orderCall(network, mars, options);
  const memo = JSON.stringify({ dest_callback: { address: receiver }, mars } satisfies Memo);
  return { receiver, memo, ...(gift && { gift }) };
}

/**
 * Places an order on the gateway's own chain. It throws as `gatewayOrder` does.
 *
 * @example
 * ```ts
 * import { gatewayCall, quoteGateway } from "mars-sdk";
 *
 * declare const forward: { receiver: string; channel: string }; // towards the chain that issues USDC
 *
 * // Cashes out, and sends the USDC to its issuing chain in the same transaction.
 * const { network } = mars;
 * const { asset: pay, amount } = network.amount("100 USDM");
 * const { best } = await quoteGateway(mars, network, { pay, amount, get: network.asset("USDC"), maxLoss: 100n });
 * if (!best) throw new Error("There is no way to get USDC.");
 * if (best.warnings.includes("unpriced")) throw new Error("The loss is unknown.");
 * const order = { action: best.action, owner: me.address, forward };
 * await me.send((deadline) => [gatewayCall(network, best.pays, { ...order, deadline })]);
 * ```
 */
export function gatewayCall(
  network: Network,
  { asset, amount }: AssetAmount,
  order: Order,
  options: GiftOptions = {},
): Call {
  const denom = "native" in asset.id ? asset.id.native : asset.coin;
  if (denom === undefined)
    throw new RangeError(`The gateway takes coins, and ${asset.symbol} is only a token.`);
  if (order.forward && !order.forward.channel) {
    throw new RangeError("forward.channel is required for an order on this chain");
  }
  const call = orderCall(network, validated(network, order), options);
  return { ...call, funds: [{ denom, amount: `${amount}` }] };
}
