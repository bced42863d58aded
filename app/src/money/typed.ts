// Numbers as people type them.

import { t } from "../i18n";
import { numberLocale } from "../i18n/language";
import { decimalMark, formatPlain } from "./amount";

/** One mark before three digits: the decimal mark to some, a thousands separator to others. */
const TWO_READINGS = /^([1-9]\d{0,2})([.,])(\d{3})$/;
const SPACED = /^[1-9]\d{0,2}(?: \d{3})+(?=[.,]|$)/;

/** Replaces full-width characters of Chinese keyboards, and typographic spaces and apostrophes. */
const toAscii = (text: string) =>
  text
    .replace(/[０-９．，]/g, (each) => each.normalize("NFKC"))
    .replaceAll("。", ".")
    .replaceAll("’", "'")
    .replace(/\s/g, " ");

/**
 * A typed amount in base units, or what is wrong with it. Thousands may be separated by spaces, or exactly as the
 * locale does it. Any other point or comma is the decimal mark.
 */
export function parseTyped(typed: string, decimals: number, locale = numberLocale): bigint | string {
  const text = toAscii(typed).trim();
  if (text === "") return t("Enter an amount.");
  const mark = decimalMark(locale);
  const [head = ""] = text.split(mark);
  const digits = head.replace(/\D/g, "");
  const grouped =
    toAscii(BigInt(digits).toLocaleString(locale, { numberingSystem: "latn", useGrouping: true })) === head;

  // A point is the decimal mark in wallets and explorers of every country, so 4.500 never counts as 4500.
  const [, before, used, after] = TWO_READINGS.exec(text) ?? [];
  if (used !== undefined && used !== mark && !(used === "," && grouped)) {
    const small = `${before}${mark}${after}`.replace(/[.,]?0+$/, "");
    return t("This number is ambiguous. Write {large} or {small}.", { large: digits, small });
  }

  const plain = grouped
    ? digits + text.slice(head.length)
    : text.replace(SPACED, (all) => all.replaceAll(" ", ""));
  const [, whole = "", part = ""] = /^(\d*)(?:[.,](\d*))?$/.exec(plain) ?? [];
  if (whole + part === "")
    return t("Use digits and one decimal point only, as in {example}.", { example: `1234${mark}5` });
  if (part.length > decimals) return t("This asset has {decimals} decimals at most.", { decimals });
  return BigInt(whole + part.padEnd(decimals, "0"));
}

/** An amount for an input field, which `parseTyped` reads back exactly. */
export const formatTyped = (units: bigint, decimals: number, locale = numberLocale) =>
  formatPlain(units, decimals).replace(".", decimalMark(locale));
