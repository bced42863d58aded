// Invoices and the links that carry them. What follows `#` never reaches the host of the page.

import { fromBase64Url, signText, toBase64Url } from "./checkout/signature.js";
import { fromHex, toHex } from "./wire.js";

/** Ends the id of an invoice with details. The chain verifies the id, so nobody can remove them unnoticed. */
export const DETAILS_MARK = "._d";

export type Invoice = {
  merchant: number;
  /** Chosen by the merchant, and paid once. */
  id: string;
  /** uusdm. */
  usdm: string;
  /** Last block time at which it can be paid, seconds. */
  expiry: number;
};
export type SignedInvoice = {
  chainId: string;
  /** The payments contract. */
  contract: string;
  invoice: Invoice;
  /** 64 bytes in hexadecimal digits. */
  signature: string;
  /** The details as the link carries them, unverified. `invoiceDetails` reads them. */
  attachment?: string;
};

export const isPaymentLink = (link: string) => link.includes("#pay=1&");

/** Reads a link; undefined if something is missing or malformed. The chain decides whether the signature is right. */
export function parseLink(link: string): SignedInvoice | undefined {
  if (!isPaymentLink(link)) return undefined;
  const fields = new URLSearchParams(
    link.slice(link.indexOf("#") + 1).replace(/(\s|%20|%0A|%0D|%09)+$/i, ""),
  );
  const of = (key: string) => fields.get(key) ?? "";
  if (!/^\d{1,9}$/.test(of("m")) || !/^\d{4,16}$/.test(of("u")) || !/^\d{1,12}$/.test(of("x")))
    return undefined;
  if (!/^[\w.-]{1,48}$/.test(of("i")) || !/^[\w-]{86}$/.test(of("s"))) return undefined;
  return {
    chainId: of("n"),
    contract: of("c"),
    invoice: { merchant: Number(of("m")), id: of("i"), usdm: of("u"), expiry: Number(of("x")) },
    signature: toHex(fromBase64Url(of("s"))),
    ...(fields.has("d") && { attachment: of("d") }),
  };
}

/** The keys of a till sign invoices, and can do nothing else. */
export const newKey = () => toHex(crypto.getRandomValues(new Uint8Array(32)));

/** The compressed public key, in hexadecimal digits. */
export async function publicKey(key: string): Promise<string> {
  const { Secp256k1 } = await import("@cosmjs/crypto");
  return toHex(Secp256k1.compressPubkey(Secp256k1.makeKeypair(fromHex(key)).pubkey));
}

/** What a till signs: ECDSA on secp256k1 over the SHA-256 of this text. */
export const invoiceText = ({ chainId, contract, invoice }: Omit<SignedInvoice, "signature">): string =>
  ["mars-invoice-1", chainId, contract, invoice.merchant, invoice.id, invoice.usdm, invoice.expiry].join(
    "\n",
  );

/** The link that shows an invoice on `page`. Rejects an invoice that a link cannot carry. */
export function paymentLink(page: string, signed: SignedInvoice): string {
  const { chainId, contract, invoice, signature, attachment } = signed;
  const { merchant, id, usdm, expiry } = invoice;
  const link = `${page}#pay=1&n=${chainId}&c=${contract}&m=${merchant}&i=${id}&u=${usdm}&x=${expiry}&s=${toBase64Url(fromHex(signature))}`;
  if (parseLink(link)?.invoice.id !== id)
    throw new RangeError(`Not a valid invoice: ${JSON.stringify(invoice)}`);
  return attachment === undefined ? link : `${link}&d=${attachment}`;
}

/** A link on `page` with the invoice, signed for one chain and one contract. */
export async function signedLink(
  page: string,
  key: string,
  chainId: string,
  contract: string,
  invoice: Invoice,
): Promise<string> {
  const unsigned = { chainId, contract, invoice };
  return paymentLink(page, { ...unsigned, signature: toHex(await signText(invoiceText(unsigned), key)) });
}
