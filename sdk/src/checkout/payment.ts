// What an invoice costs in another asset, on this chain or through the gateway.

import { type AssetAmount, maxIn } from "../amount.js";
import { payCall } from "../calls.js";
import type { GatewayAction } from "../gateway.js";
import type { SignedInvoice } from "../invoice.js";
import { type Message, pay as payContract } from "../message.js";
import type { Asset, Network } from "../network.js";
import type { Querier } from "../node.js";
import { Refused, receiptOf } from "../refusal.js";
import { assertCoin, gatewayFeatures } from "../trade/gateway.js";
import { quoteTrade, type TradeQuote } from "../trade/index.js";
import { NoRoute, type TradeRequest, toleranceOf } from "../trade/ways.js";
import { type InvoiceDetails, invoiceDetails } from "./details.js";

type Options = Pick<TradeRequest, "tolerance">;

type Cost = {
  pays: AssetAmount;
  /** The USDM left over at the current price, which goes to the buyer. */
  change: AssetAmount;
};

/** The mint or swap that gets the USDM. Its `calls` also pay the invoice. */
export type PaymentQuote = Omit<TradeQuote, "calls"> & Cost & { calls: (deadline: number) => Message[] };

export type GatewayPayment = Cost & { action: GatewayAction; details: InvoiceDetails };

/** A mint takes all that it is sent. The tolerance is added unless the treasury values the asset at exactly $1. */
async function deposit(
  chain: Querier,
  network: Network,
  pay: Asset,
  usdm: string,
  options: Options,
): Promise<Cost> {
  const asset = pay.id;
  const { simulation } = await chain.query(network.query("treasury", { required_for_mint: { asset, usdm } }));
  let receipt = receiptOf(simulation);
  if (receipt.price !== "1") {
    const amount = `${maxIn(BigInt(receipt.amount), toleranceOf(options))}`;
    // The margin gives way to the treasury's limits.
    receipt =
      (await chain.query(network.query("treasury", { simulate_mint: { asset, amount } }))).receipt ?? receipt;
  }
  return {
    pays: { asset: pay, amount: BigInt(receipt.amount) },
    change: { asset: network.asset("USDM"), amount: BigInt(receipt.usdm) - BigInt(usdm) },
  };
}

/**
 * Pays with an asset other than USDM in one transaction: by minting, unless a swap costs less. It accepts any price,
 * and does not check the invoice or its details. Throws `Refused` or `NoRoute`.
 */
export async function quotePayment(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: Options = {},
): Promise<PaymentQuote> {
  const [usdm, due, tolerance] = [network.asset("USDM"), BigInt(signed.invoice.usdm), toleranceOf(options)];
  const { quotes, unavailable } = await quoteTrade(chain, network, {
    pay,
    get: usdm,
    amount: due,
    exact: "get",
    tolerance,
  });
  const [mint, swap] = ["mint", "swap"].map((way) => quotes.find((each) => each.way === way));
  if (mint && (!swap || mint.pays.amount <= swap.pays.amount)) {
    const { pays, change } = await deposit(chain, network, pay, signed.invoice.usdm, options);
    return {
      ...mint,
      pays,
      change,
      gets: [{ asset: usdm, amount: due + change.amount }],
      maxPaid: pays,
      minReceived: [{ asset: usdm, amount: due }],
      calls: (deadline) => [
        payContract(network.address("treasury"), pays, { mint: { min_out: `${due}`, deadline } }),
        payCall(network, usdm, signed, { route: [], amount: due }, deadline),
      ],
    };
  }
  if (!swap) {
    const refusalOf = (wanted: string) => unavailable.find(({ way }) => way === wanted)?.refusal;
    const refusal = refusalOf("swap") ?? refusalOf("mint");
    throw refusal ? new Refused(refusal) : new NoRoute(pay, usdm);
  }
  // Unlike a trade, a swap that barely beats the treasury keeps its whole tolerance: the buyer is waiting at a till.
  const amount = maxIn(swap.pays.amount, tolerance);
  const { lead, ...alone } = swap;
  return {
    ...alone,
    change: { asset: usdm, amount: 0n },
    maxPaid: { asset: pay, amount },
    calls: (deadline) => [payCall(network, pay, signed, { route: swap.route, amount }, deadline)],
  };
}

/**
 * What to send to the gateway to pay an invoice, in USDM or a coin that mints it. Throws `Refused` if the payment or
 * the mint would fail now, and `CheckoutError` if the link's details were tampered with.
 */
export async function quoteGatewayPayment(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
  pay: Asset,
  options: Options = {},
): Promise<GatewayPayment> {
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
  const order = {
    action: { pay: { invoice, signature } },
    details: await invoiceDetails(chain, network, signed),
  };
  if (pay.key === usdm.key) {
    return {
      ...order,
      pays: { asset: pay, amount: BigInt(invoice.usdm) },
      change: { asset: usdm, amount: 0n },
    };
  }
  // The treasury lists XMS as a token, so the gateway cannot mint with its coin.
  if ("cw20" in pay.id) throw new RangeError(`The gateway cannot mint with ${pay.symbol}.`);
  return { ...order, ...(await deposit(chain, network, pay, invoice.usdm, options)) };
}
