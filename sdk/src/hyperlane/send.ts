// Transfers to another chain. The contract's simulation decides which of them are possible.

import { type AssetAmount, showAmount } from "../amount.js";
import type { Amount, Quote } from "../mars.js";
import type { Call } from "../message.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { mapQuery, type Query } from "../query.js";
import { checked } from "../recipient/check.js";
import type { GiftOptions } from "../recipient/loss.js";
import { receiptOf, type Simulation } from "../refusal.js";
import { checkNoBurn, isMintOf, parseRemoteAddress, showRemoteAddress } from "./address.js";
import { HyperlaneError } from "./error.js";
import { type RemoteRoute, remoteRoute } from "./routes.js";

export type SendRequest = GiftOptions & {
  /** A route's name or domain. */
  chain: string | number;
  /** An address as that chain writes it. */
  recipient: string;
  /** What the recipient gets. The fee comes on top. */
  amount: Amount;
};

/** `pays` includes the `fee`, and `gets` is what arrives. */
export type SendQuote = Pick<Quote, "pays" | "gets"> & {
  calls: Call[];
  route: RemoteRoute;
  recipient: string;
  fee: AssetAmount;
};

/** The query behind `quoteSend`, for a form that repeats it with every block. */
export function simulateSend(
  network: Network,
  route: RemoteRoute,
  recipient: string,
  amount: bigint,
  options?: GiftOptions,
): Query<Simulation<SendQuote>> {
  const word = parseRemoteAddress(recipient, route.terms.address_bytes);
  checkNoBurn(recipient.trim(), options);
  // The contract refuses the router, but does not know its mint.
  if (route.terms.address_bytes === 32 && isMintOf(route.terms.router, word))
    throw new HyperlaneError("bad_address", `${showRemoteAddress(word)} is the token's mint, not a wallet.`);
  const transfer = { dest_domain: route.domain, recipient: word, amount: `${amount}` };
  const call = checked(network, network.call("hyperlane", { transfer_remote: transfer }), options);
  const usdm = (units: string): AssetAmount => ({ asset: network.asset("USDM"), amount: BigInt(units) });
  return mapQuery(network.query("hyperlane", { simulate_transfer: transfer }), ({ receipt, ...refused }) => {
    if (!receipt) return refused;
    return {
      receipt: {
        route,
        recipient: showRemoteAddress(word),
        pays: usdm(receipt.total),
        fee: usdm(receipt.fee),
        gets: [usdm(transfer.amount)],
        calls: [{ ...call, funds: [{ denom: route.denom, amount: receipt.total }] }],
      },
    };
  });
}

/**
 * Quotes a transfer, which can never be refunded. It takes coins, into which `Sender` converts cw20 USDM.
 *
 * A wrong checksum, an unknown chain, or a burn address without `gift` throws `HyperlaneError`, whose `code` names
 * the cause. An outbound limit or pause throws `Refused`. To check an address in a form, use `parseRemoteAddress`
 * and `isBurnAddress`.
 *
 * @example
 * ```ts
 * import { type EvmToken, quoteSend, sentMessages } from "mars-sdk/hyperlane";
 *
 * declare const recipient: string; // 0x…
 * declare const token: EvmToken;
 *
 * const quote = await quoteSend(mars, mars.network, { chain: "ethereum", recipient, amount: "25 USDM" });
 * const { events } = await me.send(quote);
 * // Poll `delivered` until it is true. Sending again would pay twice.
 * for (const { id } of sentMessages(mars.network, events)) console.log(await token.delivered(id));
 * ```
 */
export async function quoteSend(
  querier: Querier,
  network: Network,
  request: SendRequest,
): Promise<SendQuote> {
  const sum = typeof request.amount === "string" ? network.amount(request.amount) : request.amount;
  if (sum.amount <= 0n || sum.asset.key !== network.asset("USDM").key)
    throw new HyperlaneError("bad_amount", `${showAmount(sum)} is not a positive amount of USDM.`);
  const route = await remoteRoute(querier, network, request.chain);
  return receiptOf(await querier.query(simulateSend(network, route, request.recipient, sum.amount, request)));
}
