// What an invoice costs in another asset, on this chain or through the gateway.

import { type AssetAmount, maxIn } from "../amount.js";
import { payCall } from "../calls.js";
import type { GatewayAction } from "../gateway.js";
import type { SignedInvoice } from "../invoice.js";
import { type Message, pay as payContract } from "../message.js";
import type { Asset, Network } from "../network.js";
import type { Querier } from "../node.js";
import type { GiftOptions } from "../recipient/loss.js";
import { type Refusal, Refused, receiptOf } from "../refusal.js";
import { accept, maxLossOf } from "../trade/accept.js";
import { type Appraisal, appraiseAlone, readMarket } from "../trade/appraise.js";
import type { Ways } from "../trade/choose.js";
import { compareWays, type TradeQuote, type Unavailable } from "../trade/compare.js";
import { assertCoin, gatewayFeatures } from "../trade/gateway.js";
import { amountOf } from "../trade/value.js";
import {
  NoRoute,
  type Offer,
  purchaseTolerance,
  swap,
  type TradeRequest,
  toleranceOf,
  type Way,
} from "../trade/ways.js";
import { type InvoiceDetails, invoiceDetails } from "./details.js";
import { checkPayout } from "./payout.js";

type Options = Pick<TradeRequest, "tolerance" | "maxLoss">;

type Cost = {
  pays: AssetAmount;
  /** The USDM left over at the current price, which goes to the buyer. */
  change: AssetAmount;
};

/** The mint or swap that gets the USDM. Its `calls` also pay the invoice. */
export type PaymentQuote = Omit<TradeQuote, "calls"> & Cost & { calls: (deadline: number) => Message[] };

export type GatewayPayment = Cost & { action: GatewayAction; details: InvoiceDetails };

/** The mint or swap with which the gateway gets the USDM. */
export type GatewayPurchase = GatewayPayment & Omit<TradeQuote, "calls"> & Appraisal;

type Purchase = Omit<Offer, "calls"> & Cost;

/** Spends all of `pays` on `got` uusdm, of which the invoice takes `due`. */
function spending(
  network: Network,
  pays: AssetAmount,
  got: bigint,
  due: bigint,
): Omit<Purchase, "way" | "route" | "impact"> {
  const usdm = (amount: bigint) => ({ asset: network.asset("USDM"), amount });
  return { pays, maxPaid: pays, gets: [usdm(got)], minReceived: [usdm(due)], change: usdm(got - due) };
}

/** The mint wins a tie. */
const cheapestFirst = <T extends Pick<Offer, "way" | "pays">>(offers: T[]): T[] =>
  [...offers].sort((a, b) => Number(a.pays.amount - b.pays.amount) || (a.way === "mint" ? -1 : 1));

/** A mint takes all that it is sent. The tolerance is added unless the treasury values the asset at exactly $1. */
async function deposit(
  chain: Querier,
  network: Network,
  pay: Asset,
  usdm: string,
  options: Options,
): Promise<Purchase> {
  const asset = pay.id;
  const { simulation } = await chain.query(network.query("treasury", { required_for_mint: { asset, usdm } }));
  let receipt = receiptOf(simulation);
  if (receipt.price !== "1") {
    const amount = `${maxIn(BigInt(receipt.amount), toleranceOf(options))}`;
    // The margin gives way to the treasury's limits.
    receipt =
      (await chain.query(network.query("treasury", { simulate_mint: { asset, amount } }))).receipt ?? receipt;
  }
  const pays = { asset: pay, amount: BigInt(receipt.amount) };
  return {
    way: "mint",
    route: [],
    impact: 0n,
    ...spending(network, pays, BigInt(receipt.usdm), BigInt(usdm)),
  };
}

/** The gateway swaps all that it is sent: the cost of the invoice plus the tolerance. */
async function swapWithMargin(
  chain: Querier,
  network: Network,
  pay: Asset,
  due: bigint,
  options: Options,
): Promise<Purchase> {
  const get = network.asset("USDM");
  const cost = await swap(chain, network, { pay, get, amount: due, exact: "get" });
  const amount = maxIn(cost.pays.amount, purchaseTolerance(options));
  const { way, route, impact, pays, gets } = await swap(chain, network, { pay, get, amount });
  // A block between the two simulations may have moved the pool.
  if (amountOf(get, gets) < due) throw new NoRoute(pay, get);
  return { way, route, impact, ...spending(network, pays, amountOf(get, gets), due) };
}

/** Why no route can pay. A swap's refusal comes before the mint's. */
export const paymentRefusal = ({ unavailable }: Ways<unknown>): Refusal | undefined =>
  unavailable.flatMap(({ refusal }) => refusal ?? []).at(-1);

function unpayable(network: Network, pay: Asset, ways: Ways<unknown>): never {
  const refusal = paymentRefusal(ways);
  throw refusal ? new Refused(refusal) : new NoRoute(pay, network.asset("USDM"));
}

/** The routes among which `quotePayment` chooses, by their cost without a margin. */
export async function paymentWays(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: Pick<Options, "tolerance"> = {},
): Promise<Ways<PaymentQuote & Appraisal>> {
  const [usdm, due, tolerance] = [network.asset("USDM"), BigInt(signed.invoice.usdm), toleranceOf(options)];
  const { quotes, unavailable, market } = await compareWays(chain, network, {
    pay,
    get: usdm,
    amount: due,
    exact: "get",
  });
  const byMint = async () => {
    const mint = await deposit(chain, network, pay, signed.invoice.usdm, options);
    const calls = (deadline: number) => [
      payContract(network.address("treasury"), mint.pays, { mint: { min_out: `${due}`, deadline } }),
      payCall(network, usdm, signed, { route: [], amount: due }, deadline),
    ];
    return { ...mint, calls };
  };
  const bySwap = ({ way, route, impact, pays }: Offer) => {
    // Unlike a trade, a swap that barely beats the treasury keeps its whole tolerance: the buyer is waiting at a till.
    const amount = maxIn(pays.amount, tolerance);
    const calls = (deadline: number) => [payCall(network, pay, signed, { route, amount }, deadline)];
    return {
      way,
      route,
      impact,
      ...spending(network, pays, due, due),
      maxPaid: { asset: pay, amount },
      calls,
    };
  };
  const offers = await Promise.all(
    cheapestFirst(quotes).map((each) => (each.way === "mint" ? byMint() : bySwap(each))),
  );
  return { quotes: offers.map((offer) => appraiseAlone(market, offer)), unavailable };
}

/**
 * Pays with an asset other than USDM in one transaction: by minting, unless a swap costs less. It does not check the
 * invoice, its details or the shop's payout address. Throws `Refused`, `NoRoute`, or `PoorPrice` beyond the limit.
 */
export async function quotePayment(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: Options = {},
): Promise<PaymentQuote & Appraisal> {
  const maxLoss = maxLossOf(options);
  const ways = await paymentWays(chain, network, signed, pay, options);
  return accept(ways, { purpose: "payment", maxLoss }) ?? unpayable(network, pay, ways);
}

/** Throws unless the gateway can pay this invoice now, and returns its verified details. */
async function checkInvoice(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: GiftOptions,
): Promise<InvoiceDetails> {
  const { chainId, contract, invoice, signature } = signed;
  assertCoin(pay);
  if (chainId !== network.file.chain_id || contract !== network.address("payments")) {
    throw new RangeError(`This is not an invoice for this deployment on ${network.file.chain_id}.`);
  }
  if (!(await gatewayFeatures(chain, network)).pay) {
    throw new RangeError(`The gateway on ${chainId} cannot pay invoices yet.`);
  }
  const usdm = network.asset("USDM");
  const simulate_pay = { invoice, signature, asset: usdm.id, amount: invoice.usdm, route: [] };
  receiptOf(await chain.query(network.query("payments", { simulate_pay })));
  await checkPayout(chain, network, signed, options);
  return invoiceDetails(chain, network, signed);
}

/** The routes among which `quoteGatewayPayment` chooses for a coin other than USDM, by the amount to transfer. */
export async function gatewayPaymentWays(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: Pick<Options, "tolerance"> & GiftOptions = {},
): Promise<Ways<GatewayPurchase>> {
  const { invoice, signature } = signed;
  const details = await checkInvoice(chain, network, signed, pay, options);
  // The treasury and the pools list XMS as a token, so the gateway cannot spend its coin.
  if ("cw20" in pay.id) throw new RangeError(`The gateway cannot mint with ${pay.symbol}, or swap it.`);
  const unavailable: Unavailable[] = [];
  const mint = await deposit(chain, network, pay, invoice.usdm, options).catch((error) => {
    if (!(error instanceof Refused)) throw error;
    unavailable.push({ way: "mint", refusal: error.refusal });
    return undefined;
  });
  // Whatever is wrong with the pools, the treasury's answer stands.
  const inPools = () =>
    swapWithMargin(chain, network, pay, BigInt(invoice.usdm), options).catch(() => undefined);
  // A swap must not beat the mint just because its margin is capped.
  const maySwap = !mint || purchaseTolerance(options) === toleranceOf(options);
  const offers = cheapestFirst(
    [mint, maySwap ? await inPools() : undefined].filter((each) => each !== undefined),
  );
  const market = await readMarket(chain, network, offers);
  const quotes = offers.map((offer) => ({
    ...appraiseAlone(market, offer),
    action:
      offer.way === "mint"
        ? { pay: { invoice, signature } }
        : { buy_and_pay: { route: offer.route, invoice, signature } },
    details,
  }));
  return { quotes, unavailable };
}

/**
 * What to send to the gateway to pay an invoice: USDM, which has no `way`, or a coin that mints or buys it. Throws
 * `Refused` if the payment would fail now, `PoorPrice` beyond the limit, `CheckoutError` if the link's details
 * were tampered with, and without `gift`, `UnsafeRecipient` if the shop's payout address would lose the payment.
 *
 * `pays` is the amount to transfer, `change` goes to the order's owner, and `details` are verified.
 *
 * @example
 * ```ts
 * import { gatewayOrder, quoteGatewayPayment, type SignedInvoice } from "mars-sdk";
 *
 * declare const signed: SignedInvoice; // from `parseLink`
 *
 * const { network } = mars;
 * const usdc = network.asset("USDC");
 * const { pays, action } = await quoteGatewayPayment(mars, network, signed, usdc, { maxLoss: 100n });
 * // On the chain that issues USDC, transfer exactly `pays` to this receiver, with this memo.
 * const { receiver, memo } = gatewayOrder(network, { action, deadline: signed.invoice.expiry, owner: me.address });
 * ```
 */
export async function quoteGatewayPayment(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: Options & GiftOptions = {},
): Promise<GatewayPayment & Appraisal & { way?: Way }> {
  const [maxLoss, tolerance] = [maxLossOf(options), toleranceOf(options)];
  if (pay.key !== network.asset("USDM").key) {
    const ways = await gatewayPaymentWays(chain, network, signed, pay, { ...options, tolerance });
    return accept(ways, { purpose: "payment", maxLoss }) ?? unpayable(network, pay, ways);
  }
  const { invoice, signature } = signed;
  const details = await checkInvoice(chain, network, signed, pay, options);
  return {
    action: { pay: { invoice, signature } },
    details,
    pays: { asset: pay, amount: BigInt(invoice.usdm) },
    change: { asset: pay, amount: 0n },
    loss: 0n,
    warnings: [],
  };
}
