// Quotes orders for the gateway. All assets are those of the gateway's chain.

import type { AssetAmount } from "../amount.js";
import type { GatewayAction } from "../gateway.js";
import type { Asset, Network } from "../network.js";
import { type Querier, unlessUnknown } from "../node.js";
import { oraclePrices } from "../value/prices.js";
import { type Comparison, quoteTrade, type TradeQuote } from "./index.js";
import { amountOf, netValue, rank } from "./value.js";
import { swapOffer, type TradeRequest } from "./ways.js";

export type GatewayQuote = Omit<TradeQuote, "calls"> & {
  action: GatewayAction;
  /** The rest of an exit's basket, which stays in the treasury. `lossOf` counts it as lost. */
  forfeits: AssetAmount[];
};

export type GatewayComparison = {
  best: GatewayQuote | undefined;
  /** The best first. */
  quotes: GatewayQuote[];
  unavailable: Comparison["unavailable"];
  /** The best trade on the gateway's chain, if it beats `best`. It takes a separate transfer. */
  direct: TradeQuote | undefined;
};

/** Which newer orders the gateway accepts. One that can `exit` also accepts `gatewayCall`. */
export async function gatewayFeatures(
  chain: Querier,
  network: Network,
): Promise<{ exit: boolean; pay: boolean }> {
  const found = await unlessUnknown(chain.query(network.query("gateway", { payments: {} })));
  // Before 0.18.0, the gateway has neither this query nor those orders.
  if (!found) return { exit: false, pay: false };
  return { exit: true, pay: network.has("payments") && found.contract === network.address("payments") };
}

export function assertCoin({ id, coin, symbol }: Asset): void {
  if ("cw20" in id && coin === undefined) {
    throw new RangeError(`The gateway handles coins, and ${symbol} is only a token.`);
  }
}

/**
 * Quotes a mint, or compares a sale of USDM with an exit. It accepts any price: check `lossOf`, and show `forfeits`.
 * An order spends all that it is sent, so with `exact: "get"` its output may fall short by the tolerance.
 */
export async function quoteGateway(
  chain: Querier,
  network: Network,
  request: TradeRequest,
): Promise<GatewayComparison> {
  const { pay, get } = request;
  [pay, get].forEach(assertCoin);
  const sells = pay.key === network.asset("USDM").key;
  const [here, prices, canExit] = await Promise.all([
    quoteTrade(chain, network, request),
    oraclePrices(chain, network, [pay, get]),
    sells && gatewayFeatures(chain, network).then(({ exit }) => exit),
  ]);
  const ways = sells ? [...(canExit ? ["exit"] : []), "swap"] : ["mint"];
  const offers = ways
    .flatMap((way) => here.quotes.filter((each) => each.way === way && amountOf(get, each.gets) > 0n))
    .map(({ calls, lead, gets, ...quote }) => ({
      ...quote,
      gets: gets.filter(({ asset }) => asset.key === get.key),
      forfeits: gets.filter(({ asset }) => asset.key !== get.key),
    }));
  const quotes = rank(prices, get, offers, request.exact)
    // Without a price, the part of a basket that is delivered may be worth nothing.
    .map((quote) => (quote.forfeits.length > 0 ? { ...quote, distance: quote.distance ?? 10_000n } : quote))
    // The prices of the whole basket decide what an exit pays, and `lossLimit` depends on them.
    .map((quote) => {
      const { stale, held = [] } = offers.find(({ way }) => way === quote.way) ?? quote;
      return { ...quote, stale, held };
    })
    .map((quote) => withLimits(network, request, quote));
  const [best] = quotes;
  const isBeaten = !best || (here.best !== undefined && beats(here.best, best));
  const unavailable = here.unavailable.filter(({ way }) => ways.includes(way));
  return { best, quotes, unavailable, direct: isBeaten ? here.best : undefined };
}

/** Whether a trade has a higher net value than the gateway's order. */
function beats(trade: TradeQuote, order: GatewayQuote): boolean {
  const isSame = trade.way === order.way && order.forfeits.length === 0;
  return !isSame && netValue(trade) > netValue(order);
}

function withLimits(
  network: Network,
  request: TradeRequest,
  quote: Omit<GatewayQuote, "action">,
): GatewayQuote {
  const { get, exact } = request;
  const { way, route, pays, gets, lead } = quote;
  // A sale that beats the exit may slip only by its lead, which `exact: "get"` counts in USDM.
  const maxSlip = lead !== undefined && exact === "get" ? (lead * amountOf(get, gets)) / pays.amount : lead;
  const { minReceived } = swapOffer(network, { ...request, exact: "pay" }, quote, maxSlip);
  const amount = amountOf(get, minReceived) || 1n;
  const min_out = `${amount}`;
  const action =
    way === "mint"
      ? { mint: { min_out } }
      : way === "exit"
        ? { exit: { asset: get.id, min_out } }
        : { sell: { route, min_out } };
  return { ...quote, maxPaid: pays, minReceived: [{ asset: get, amount }], action };
}
