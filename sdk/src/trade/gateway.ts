// Quotes orders for the gateway. All assets are those of the gateway's chain.

import type { AssetAmount } from "../amount.js";
import type { GatewayAction } from "../gateway.js";
import type { Asset, Network } from "../network.js";
import type { Querier } from "../node.js";
import { accept, maxLossOf } from "./accept.js";
import { type Appraisal, appraise } from "./appraise.js";
import { chooseWay } from "./choose.js";
import { compareWays, type TradeQuote, type Unavailable } from "./compare.js";
import { amountOf, netValue } from "./value.js";
import { purchaseTolerance, swapOffer, type TradeRequest, toleranceOf, type Way } from "./ways.js";

export type GatewayQuote = Omit<TradeQuote, "calls"> & {
  action: GatewayAction;
  /** The rest of an exit's basket, which stays in the treasury. `lossOf` counts it as lost. */
  forfeits: AssetAmount[];
};

export type GatewayComparison = {
  best: (GatewayQuote & Appraisal) | undefined;
  /** The best first. */
  quotes: (GatewayQuote & Appraisal)[];
  unavailable: Unavailable[];
  /** The best trade on the gateway's chain, if it beats every order. It takes a separate transfer. */
  direct: (TradeQuote & Appraisal) | undefined;
};

/** The most that an order gives up for the treasury's sure price, in basis points. */
const MAX_SURE_DISCOUNT = 50n;

/**
 * Whether the gateway can `pay` invoices, which it can once the DAO has given it the network's payments contract.
 * `exit` and `buy` are always true, and remain only because the README of 0.23.0 shows them.
 */
export async function gatewayFeatures(
  chain: Querier,
  network: Network,
): Promise<{ exit: boolean; pay: boolean; buy: boolean }> {
  const { contract } = await chain.query(network.query("gateway", { payments: {} }));
  return { exit: true, pay: network.has("payments") && contract === network.address("payments"), buy: true };
}

export function assertCoin({ id, coin, symbol }: Asset): void {
  if ("cw20" in id && coin === undefined) {
    throw new RangeError(`The gateway handles coins, and ${symbol} is only a token.`);
  }
}

/** The treasury comes first, and so wins a tie. */
function waysFor(network: Network, { pay, get }: TradeRequest): Way[] {
  const usdm = network.asset("USDM").key;
  if (pay.key === usdm) return ["exit", "swap"];
  // The pools list XMS as a token, so the gateway cannot swap its coin.
  return get.key === usdm && "native" in pay.id ? ["mint", "swap"] : ["mint"];
}

/**
 * Compares the pools with a mint or an exit. `best` is within the limit on loss; if no way is, it throws `PoorPrice`.
 * The treasury's way comes first if it forfeits nothing, and trails by at most the tolerance and 0.5%.
 * Show its `warnings` and `forfeits`.
 * An order spends all that it is sent, so with `exact: "get"` its output may fall short by the tolerance.
 *
 * @example
 * ```ts
 * import { gatewayOrder, quoteGateway } from "mars-sdk";
 *
 * declare const remoteAddress: string;
 *
 * const { network } = mars;
 * const { asset: pay, amount } = network.amount("100 USDC");
 * const { best } = await quoteGateway(mars, network, { pay, amount, get: network.asset("USDM"), maxLoss: 100n });
 * if (!best) throw new Error("There is no way to get USDM.");
 * if (best.warnings.includes("unpriced")) throw new Error("The loss is unknown.");
 * // On the chain that issues USDC, put both into a MsgTransfer of 100 USDC.
 * const { receiver, memo } = gatewayOrder(network, {
 *   action: best.action,
 *   deadline: (await mars.now()) + 1_800,
 *   owner: me.address,
 *   forward: { receiver: remoteAddress },
 * });
 * ```
 */
export async function quoteGateway(
  chain: Querier,
  network: Network,
  request: TradeRequest,
): Promise<GatewayComparison> {
  const { pay, get } = request;
  [pay, get].forEach(assertCoin);
  const maxLoss = maxLossOf(request);
  const here = await compareWays(chain, network, request);
  const ways = waysFor(network, request);
  const offers = ways
    .flatMap((way) => here.quotes.filter((each) => each.way === way && amountOf(get, each.gets) > 0n))
    .map(({ calls, lead, gets, ...quote }) => ({
      ...quote,
      gets: gets.filter(({ asset }) => asset.key === get.key),
      forfeits: gets.filter(({ asset }) => asset.key !== get.key),
    }));
  const orders = appraise(here.market, get, offers, request.exact).map((quote) =>
    withLimits(network, request, quote),
  );
  const quotes = surestFirst(orders, request);
  const unavailable = here.unavailable.filter(({ way }) => ways.includes(way));
  const best = accept({ quotes, unavailable }, { maxLoss });
  const local = chooseWay(here, { maxLoss });
  const direct =
    local?.passes && quotes.every((order) => beats(local.quote, order)) ? local.quote : undefined;
  return { best, quotes, unavailable, direct };
}

/** Other trades can erase a swap's small lead while the transfer travels, and the order would then be refunded. */
function surestFirst<Q extends GatewayQuote>(quotes: Q[], request: TradeRequest): Q[] {
  const [swap, sure] = quotes;
  if (swap?.lead === undefined || sure?.forfeits.length !== 0) return quotes;
  const amount = request.exact === "get" ? swap.pays.amount : amountOf(request.get, swap.gets);
  const tolerance = toleranceOf(request);
  const discount = tolerance < MAX_SURE_DISCOUNT ? tolerance : MAX_SURE_DISCOUNT;
  return swap.lead * 10_000n > amount * discount ? quotes : [sure, swap];
}

/** Whether a trade has a higher net value than the gateway's order. */
function beats(trade: TradeQuote, order: GatewayQuote): boolean {
  const isSame = trade.way === order.way && order.forfeits.length === 0;
  return !isSame && netValue(trade) > netValue(order);
}

function withLimits(
  network: Network,
  request: TradeRequest,
  quote: Omit<GatewayQuote, "action"> & Appraisal,
): GatewayQuote & Appraisal {
  const { get, exact } = request;
  const { way, route, pays, gets, lead } = quote;
  // A swap that beats the treasury may slip only by its lead, which `exact: "get"` counts in the paid asset.
  const maxSlip = lead !== undefined && exact === "get" ? (lead * amountOf(get, gets)) / pays.amount : lead;
  const buys = get.key === network.asset("USDM").key;
  const tolerance = way === "mint" ? toleranceOf(request) : purchaseTolerance(request);
  const { minReceived } = swapOffer(network, { ...request, tolerance, exact: "pay" }, quote, maxSlip);
  const amount = amountOf(get, minReceived) || 1n;
  const min_out = `${amount}`;
  const swap = buys ? { buy: { route, min_out } } : { sell: { route, min_out } };
  const action =
    way === "mint" ? { mint: { min_out } } : way === "exit" ? { exit: { asset: get.id, min_out } } : swap;
  return { ...quote, maxPaid: pays, minReceived: [{ asset: get, amount }], action };
}
