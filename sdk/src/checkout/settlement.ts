// Whether a payment is that of an invoice. The id does not say so, because every till of a merchant can sign any id.
// marsd follows the same rule: `settlements` in tests/vectors/checkout.json.

import { invoiceText, type SignedInvoice } from "../invoice.js";
import type { Rpc } from "../rpc.js";
import type { PaymentResponse } from "../schema/payments.js";
import { fromHex } from "../wire.js";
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
 * Whether a payment of an invoice's id agrees with whatever you kept of that invoice. A stored payment may have
 * neither expiry nor key, and then counts by its amount and time. If you have the link, use `verifyPayment`.
 */
export const settles = (payment: PaymentResponse, { usdm, expiry, publicKey }: InvoiceTerms): boolean =>
  payment.usdm === usdm &&
  (!expiry || (payment.expiry ? payment.expiry === expiry : payment.time <= expiry)) &&
  (!payment.key || !publicKey || payment.key === publicKey.toLowerCase());

type VerifyOptions = {
  /** Replaces CosmJS. */
  verify?: (text: string, signature: Uint8Array, publicKey: string) => boolean | Promise<boolean>;
};

/**
 * Whether a payment to the invoice's merchant paid this invoice, and not another with its id. A stored payment without
 * a key counts by its amount and time. The payment has all that this takes, so no node is asked.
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
  _rpc: Rpc,
  payment: PaymentResponse,
  signed: SignedInvoice,
  { verify = (text, signature, key) => isSigned(text, signature, [key]) }: VerifyOptions = {},
): Promise<boolean> {
  // Like the contract, ignore leading zeros.
  const invoice = { ...signed.invoice, usdm: `${BigInt(signed.invoice.usdm)}` };
  if (payment.invoice !== invoice.id || !settles(payment, invoice)) return false;
  return !payment.key || verify(invoiceText({ ...signed, invoice }), fromHex(signed.signature), payment.key);
}
