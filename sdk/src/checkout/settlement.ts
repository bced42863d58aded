// Whether a payment is that of an invoice. The id does not say so, because every till of a merchant can sign any id.
// marsd follows the same rule: `settlements` in tests/vectors/checkout.json.

import { invoiceText, type SignedInvoice } from "../invoice.js";
import type { Rpc } from "../rpc.js";
import type { PaymentResponse } from "../schema/payments.js";
import { fromHex } from "../wire.js";
import { carriesInvoice, payingTransaction } from "./paying-transaction.js";
import { isSigned } from "./signature.js";

/** What a till keeps of an invoice, to recognize its payment. */
type InvoiceTerms = {
  /** uusdm. */
  usdm: string;
  expiry?: number | undefined;
  /** That of the till that signed it. */
  publicKey?: string | undefined;
};

/**
 * Whether a payment of an invoice's id agrees with whatever you kept of that invoice. A contract before 0.20.0 records
 * neither expiry nor key. If you have the link, use `verifyPayment`.
 */
export const settles = (payment: PaymentResponse, { usdm, expiry, publicKey }: InvoiceTerms): boolean =>
  payment.usdm === usdm &&
  (!expiry || (payment.expiry ? payment.expiry === expiry : payment.time <= expiry)) &&
  (!payment.key || !publicKey || payment.key === publicKey.toLowerCase());

type VerifyOptions = {
  /** How long to look for the transaction, in milliseconds. Default: 5,000. Give 0 for a random id, which is unique. */
  searchFor?: number | undefined;
  /** Called if the search was inconclusive, so that the payment counts by its amount and time alone. */
  onUnverified?: (cause: Error) => void;
  /** Replaces CosmJS. */
  verify?: (text: string, signature: Uint8Array, publicKey: string) => boolean | Promise<boolean>;
};

/**
 * Whether a payment to the invoice's merchant paid this invoice, and not another with its id. If the contract recorded
 * no key, it counts unless the node has its transaction and that shows another invoice.
 *
 * Pass the link that you issued and stored, never one that the buyer hands back: that could be any paid invoice,
 * even another merchant's. If you did not keep the link, use `settles`.
 *
 * @example
 * ```ts
 * import { parseLink, verifyPayment } from "mars-sdk";
 *
 * async function isPaid(storedLink: string): Promise<boolean> {
 *   const signed = parseLink(storedLink);
 *   if (!signed) throw new Error("This is not a payment link.");
 *   const { merchant, id } = signed.invoice;
 *   const { payment } = await mars.query(mars.network.query("payments", { invoice: { merchant, id } }));
 *   return payment != null && (await verifyPayment(mars.rpc, payment, signed));
 * }
 * ```
 */
export async function verifyPayment(
  rpc: Rpc,
  payment: PaymentResponse,
  signed: SignedInvoice,
  {
    searchFor = 5_000,
    onUnverified,
    verify = (text, signature, key) => isSigned(text, signature, [key]),
  }: VerifyOptions = {},
): Promise<boolean> {
  // Like the contract, ignore leading zeros.
  const invoice = { ...signed.invoice, usdm: `${BigInt(signed.invoice.usdm)}` };
  if (payment.invoice !== invoice.id || !settles(payment, invoice)) return false;
  if (payment.key) return verify(invoiceText({ ...signed, invoice }), fromHex(signed.signature), payment.key);
  if (searchFor === 0) return true;
  const transaction = await payingTransaction(rpc, signed, searchFor);
  const verdict = typeof transaction === "string" ? carriesInvoice(transaction, signed) : transaction;
  if (verdict instanceof Error) onUnverified?.(verdict);
  return verdict !== false;
}
