// What a link says beyond its invoice. The chain never sees it, so clients verify the till's second signature.

import { DETAILS_MARK, type Invoice, invoiceText, paymentLink, type SignedInvoice } from "../invoice.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { toHex } from "../wire.js";
import { CheckoutError } from "./error.js";
import { type LocalPrice, usdmOf } from "./price.js";
import { fromBase64Url, isSigned, signText, type TillKey, toBase64Url } from "./signature.js";

export type InvoiceDetails = {
  /** One line of up to 140 characters. */
  description?: string | undefined;
  /** The shop's order number: one line of up to 64 characters. */
  reference?: string | undefined;
  /** Where the buyer goes afterwards: an https URL of up to 300 characters. */
  returnUrl?: string | undefined;
  price?: LocalPrice | undefined;
};

export type IssuedInvoice = { link: string; invoice: Invoice; details: InvoiceDetails };
type Unsigned = Pick<SignedInvoice, "chainId" | "contract" | "invoice">;

const MAX_ID = 48;
const SIGNATURE_BYTES = 64;
/** Control, invisible and bidirectional characters. Persian and emoji need the joiners, so those are allowed. */
const HIDDEN = /[\p{Cc}\p{Cs}\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff]/u;
/** Hints for wrapping and direction, as in Thai text or a price formatted for Hebrew. An override is no mere hint. */
const HINTS = /[\u061c\u200b\u200e\u200f\u202a-\u202c\u2060\u2066-\u2069\ufeff]/g;
const BREAK = /[\t-\r\u0085\u2028\u2029]/;

const oneLine = (text: string | undefined): string | undefined =>
  text
    ?.replace(HINTS, "")
    .split(BREAK)
    .map((part) => part.trim())
    .filter(Boolean)
    .join(" ");

function line(field: string, typed: string | undefined, max: number): string {
  const text = (typed ?? "").replace(/^\p{White_Space}+|\p{White_Space}+$/gu, "");
  const { length } = [...text];
  if (length > max) {
    throw new CheckoutError("length", `The ${field} has ${length} characters; the maximum is ${max}.`, {
      length,
      max,
    });
  }
  const code = HIDDEN.exec(text)?.[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
  if (code === undefined) return text;
  throw new CheckoutError("character", `The ${field} has the control or invisible character U+${code}.`, {
    code,
  });
}

/** Like `URL.parse`, which older phones lack. */
function parseUrl(text: string): URL | undefined {
  try {
    return new URL(text);
  } catch {
    return undefined;
  }
}

/** In ASCII, so that a look-alike host shows as Punycode. */
function returnLink(typed: string | undefined): string {
  const text = line("return link", typed, 300);
  if (text === "") return "";
  const url = parseUrl(text);
  const isLocal = url?.protocol === "http:" && ["localhost", "127.0.0.1", "[::1]"].includes(url.hostname);
  if (!url || !(url.protocol === "https:" || isLocal) || url.username || url.password) {
    throw new CheckoutError(
      "return_url",
      `The return link ${JSON.stringify(text)} must start with https:// and have no user name.`,
    );
  }
  return line("return link", url.href, 300);
}

/** Validates details, trims them, and leaves out the empty ones. */
function checked(details: InvoiceDetails, usdm: string): InvoiceDetails {
  const description = line("description", details.description, 140);
  const reference = line("reference", details.reference, 64);
  const returnUrl = returnLink(details.returnUrl);
  const { price } = details;
  if (price && !/^[A-Z]{3}$/.test(price.currency)) {
    throw new CheckoutError("currency", `${JSON.stringify(price.currency)} is not a currency code like MXN.`);
  }
  if (price && usdmOf(price) !== BigInt(usdm)) {
    throw new CheckoutError(
      "mismatch",
      `The local price comes to ${usdmOf(price)} uusdm, but the invoice asks for ${usdm}.`,
    );
  }
  return {
    ...(description && { description }),
    ...(reference && { reference }),
    ...(returnUrl && { returnUrl }),
    ...(price && { price }),
  };
}

/** Details as an invoice of `usdm` carries them. Only the issuer tidies text: a buyer's client refuses what is hidden. */
export const tidyDetails = (details: InvoiceDetails, usdm: string): InvoiceDetails =>
  checked(
    { ...details, description: oneLine(details.description), reference: oneLine(details.reference) },
    usdm,
  );

const signedText = (unsigned: Unsigned, lines: string) =>
  `mars-details-1\n${invoiceText(unsigned)}\n${lines}`;

/**
 * Signs an invoice with its details, if any. These add `._d` to its id, so keep the invoice that is returned.
 *
 * Throws `CheckoutError`, with a `reason`, if the id or the details cannot be used.
 *
 * @example
 * ```ts
 * import { issueInvoice, localPrice, usdmOf } from "mars-sdk";
 *
 * declare const tillKey: string; // from `newKey`; the merchant registers its `publicKey`
 *
 * const price = localPrice("85,50", { currency: "MXN", value: "17.1" }); // or: await fetchRate(url, "MXN")
 * const { link, invoice } = await issueInvoice("https://app.example/", tillKey, {
 *   chainId: mars.network.file.chain_id,
 *   contract: mars.network.address("payments"),
 *   invoice: { merchant: 1, id: "tacos", usdm: `${usdmOf(price)}`, expiry: (await mars.now()) + 900 },
 *   details: { price, description: "3 tacos", returnUrl: "https://cafe.example/thanks" },
 * });
 * console.log(link, invoice.id); // watch for a payment of "tacos._d"
 * ```
 */
export async function issueInvoice(
  page: string,
  key: TillKey,
  { chainId, contract, ...request }: Unsigned & { details?: InvoiceDetails | undefined },
): Promise<IssuedInvoice> {
  const details = tidyDetails(request.details ?? {}, request.invoice.usdm);
  const mark = Object.keys(details).length > 0 ? DETAILS_MARK : "";
  const { id } = request.invoice;
  const max = MAX_ID - mark.length;
  if (!/^[\w.-]+$/.test(id) || id.length > max || id.endsWith(DETAILS_MARK)) {
    throw new CheckoutError(
      "id",
      `The invoice id ${JSON.stringify(id)} must have 1 to ${max} characters from A-Z a-z 0-9 . _ - and not end in ${DETAILS_MARK}.`,
    );
  }
  const invoice = { ...request.invoice, id: id + mark };
  const unsigned = { chainId, contract, invoice };
  const signed: SignedInvoice = { ...unsigned, signature: toHex(await signText(invoiceText(unsigned), key)) };
  if (mark) {
    const { description, reference, returnUrl, price } = details;
    const lines = [description, reference, returnUrl, price?.currency, price?.amount, price?.rate].join("\n");
    const signature = await signText(signedText(unsigned, lines), key);
    signed.attachment = toBase64Url(Uint8Array.of(...signature, ...new TextEncoder().encode(lines)));
  }
  return { link: paymentLink(page, signed), invoice, details };
}

/** Whether a link has details, or should have. */
export const hasDetails = ({ invoice, attachment }: SignedInvoice): boolean =>
  attachment !== undefined || invoice.id.endsWith(DETAILS_MARK);

/** The details of a link, if one of the merchant's `keys` signed them for this invoice. Throws `CheckoutError` if not. */
export async function verifyDetails(signed: SignedInvoice, keys: string[]): Promise<InvoiceDetails> {
  if (!hasDetails(signed)) return {};
  const { attachment, invoice } = signed;
  if (attachment === undefined) {
    throw new CheckoutError(
      "stripped",
      "The details of this invoice are missing from its link. Ask the shop for the whole link.",
    );
  }
  const bytes = fromBase64Url(/^[\w-]*$/.test(attachment) && attachment.length % 4 !== 1 ? attachment : "");
  const lines = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes.slice(SIGNATURE_BYTES));
  if (!(await isSigned(signedText(signed, lines), bytes.slice(0, SIGNATURE_BYTES), keys))) {
    throw new CheckoutError(
      "altered",
      "No current till of the shop signed the details in this link. Ask the shop for a new link.",
    );
  }
  const [description, reference, returnUrl, currency, amount = "", rate = ""] = lines.split("\n");
  // Anyone can open a shop, so a signature does not make the text safe.
  return checked(
    { description, reference, returnUrl, ...(currency && { price: { currency, amount, rate } }) },
    invoice.usdm,
  );
}

/** Like `verifyDetails`, with the keys that the merchant has now. */
export async function invoiceDetails(
  chain: Querier,
  network: Network,
  signed: SignedInvoice,
): Promise<InvoiceDetails> {
  if (!hasDetails(signed)) return {};
  const shop = await chain.query(
    network.query("payments", { merchant: { merchant: signed.invoice.merchant } }),
  );
  return verifyDetails(signed, shop.details.keys);
}
