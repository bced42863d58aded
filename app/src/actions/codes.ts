// What the app's QR codes hold. A code only ever fills a form of this app, whichever site it names.

import { type Network, parseLink } from "mars-sdk";
import { chainName } from "../chain/name";
import { t } from "../i18n";
import { formatPlain } from "../money/amount";
import { unpackLink } from "../packed-link";
import { isAddressOf } from "./addresses";

/** What a code means, or why it cannot be used. */
export type Reading = { value: string; problem?: undefined } | { problem: string };

/** A link that asks for `amount` uusdm. */
export const requestLink = (origin: string, network: Network, to: string, amount: bigint): string =>
  `${origin}/send?${new URLSearchParams({ pay: `${formatPlain(amount, 6)}USDM`, to, chain: network.file.chain_id })}`;

/** A link that asks a shop's owner to add the till with this public key. */
export const tillLink = (origin: string, publicKey: string): string => `${origin}/till#add=${publicKey}`;

/** The public key in a till's link, or a bare one. */
export function readTillCode(text: string): Reading {
  const [, key] = /(?:^|\/till#add=)(0[23][0-9a-f]{64})$/.exec(text.trim().toLowerCase()) ?? [];
  return key ? { value: key } : { problem: t("This is not the code of a staff phone.") };
}

function urlOf(text: string): URL | undefined {
  try {
    return unpackLink(new URL(text, "https://relative.invalid"));
  } catch {
    return undefined;
  }
}

/** The path of the form that pays an invoice, a request or an address. */
export function readPaymentCode(network: Network, code: string): Reading {
  const text = code.trim();
  if (isAddressOf(text, network.file.bech32_prefix)) return { value: `/send?to=${text.toLowerCase()}` };
  if (isAddressOf(text, undefined) || /^(ethereum:)?0x/.test(text))
    return { problem: t("This is not an address on {to}.", { to: chainName(network) }) };
  const url = urlOf(text);
  if (url && parseLink(url.hash)) return { value: `/pay${url.hash}` };
  if (url?.pathname === "/send" && url.searchParams.has("to")) return { value: `/send${url.search}` };
  return {
    problem: text.includes("#pay")
      ? t("This is not a complete payment link. Copy it from the shop again.")
      : t("This is not an invoice, a payment request or an address."),
  };
}

/** The path of the form Send with a scanned address in it. The memo of another address is dropped. */
export function withAddress(form: URLSearchParams, code: string): string {
  const text = code.trim();
  const to = text.toLowerCase();
  // The case of a `0x…` address is its checksum.
  const next = new URLSearchParams({ ...Object.fromEntries(form), to: text.startsWith("0x") ? text : to });
  if ((form.get("to")?.toLowerCase() || to) !== to) next.delete("memo");
  return `/send?${next}`;
}
