// Quotes orders for the gateway. All assets are those of the gateway's chain.

import { type AssetAmount, maxIn } from "../amount.js";
import type { GatewayAction } from "../gateway.js";
import type { SignedInvoice } from "../invoice.js";
import type { Asset, Network } from "../network.js";
import type { Querier } from "../node.js";
import { receiptOf } from "../refusal.js";
import { NodeError } from "../rpc.js";
import { type Comparison, quoteTrade, type TradeQuote } from "./index.js";
import { amountOf, oraclePrices, rank } from "./value.js";
import { mint, swapOffer, type TradeRequest, toleranceOf } from "./ways.js";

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

export type GatewayPayment = {
  pays: AssetAmount;
  /** The USDM left over at the current price, which goes to the order's owner. */
  change: AssetAmount;
  action: GatewayAction;
};

/** Which newer orders the gateway accepts. One that can `exit` also accepts `gatewayCall`. */
export async function gatewayFeatures(
  chain: Querier,
  network: Network,
): Promise<{ exit: boolean; pay: boolean }> {
  try {
    const { contract } = await chain.query(network.query("gateway", { payments: {} }));
    return { exit: true, pay: network.has("payments") && contract === network.address("payments") };
  } catch (error) {
    // Before 0.18.0, the gateway has neither this query nor those orders.
    if (error instanceof NodeError && /unknown variant/.test(error.message))
      return { exit: false, pay: false };
    throw error;
  }
}

function assertCoin({ id, coin, symbol }: Asset): void {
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
  const quotes = rank(prices, get, offers)
    // Without a price, the part of a basket that is delivered may be worth nothing.
    .map((quote) => (quote.forfeits.length > 0 ? { ...quote, distance: quote.distance ?? 10_000n } : quote))
    .map((quote) => withLimits(network, request, quote));
  const [best] = quotes;
  const isBeaten = !best || (here.best !== undefined && beats(here.best, best));
  const unavailable = here.unavailable.filter(({ way }) => ways.includes(way));
  return { best, quotes, unavailable, direct: isBeaten ? here.best : undefined };
}

/** Whether a trade costs less than the gateway's order, or is worth more at the same cost. */
function beats(trade: TradeQuote, order: GatewayQuote): boolean {
  if (trade.pays.amount !== order.pays.amount) return trade.pays.amount < order.pays.amount;
  const isSame = trade.way === order.way && order.forfeits.length === 0;
  return !isSame && (trade.getsValue ?? 0n) > (order.getsValue ?? 0n);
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

/**
 * What to send to pay an invoice, in USDM or a coin that mints it. The tolerance is added unless the treasury values
 * the coin at exactly $1. Throws `Refused` if the payment or the mint would fail now.
 */
export async function quoteGatewayPayment(
  chain: Querier,
  network: Network,
  { chainId, contract, invoice, signature }: SignedInvoice,
  pay: Asset,
  options: Pick<TradeRequest, "tolerance"> = {},
): Promise<GatewayPayment> {
  assertCoin(pay);
  if (chainId !== network.file.chain_id || contract !== network.address("payments")) {
    throw new RangeError(`This is not an invoice for this deployment on ${network.file.chain_id}.`);
  }
  if (!(await gatewayFeatures(chain, network)).pay) {
    throw new RangeError(`The gateway on ${chainId} cannot pay invoices yet.`);
  }
  const [usdm, due] = [network.asset("USDM"), BigInt(invoice.usdm)];
  const simulate_pay = { invoice, signature, asset: usdm.id, amount: invoice.usdm, route: [] };
  receiptOf(await chain.query(network.query("payments", { simulate_pay })));
  const payment = (amount: bigint, change: bigint): GatewayPayment => ({
    pays: { asset: pay, amount },
    change: { asset: usdm, amount: change },
    action: { pay: { invoice, signature } },
  });
  if (pay.key === usdm.key) return payment(due, 0n);
  // The treasury lists XMS as a token, so the gateway cannot mint with its coin.
  if ("cw20" in pay.id) throw new RangeError(`The gateway cannot mint with ${pay.symbol}.`);

  const required_for_mint = { asset: pay.id, usdm: invoice.usdm };
  const least = receiptOf((await chain.query(network.query("treasury", { required_for_mint }))).simulation);
  const amount = maxIn(BigInt(least.amount), least.price === "1" ? 0n : toleranceOf(options));
  const { gets } = await mint(chain, network, { pay, amount });
  return payment(amount, amountOf(usdm, gets) - due);
}
