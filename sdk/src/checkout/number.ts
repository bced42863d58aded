// Numbers as a shop's staff type them, whatever their keyboard and their browser's language.

import { CheckoutError } from "./error.js";

/** `mark` is the customary decimal mark, or null if customs differ. */
export type Notation = { decimals: number; mark: string | null };

const MAX_DIGITS = 15;
/** The zeros of Arabic, Persian, Devanagari, Bengali, Thai and full-width digits. */
const ZEROS = [0x660, 0x6f0, 0x966, 0x9e6, 0xe50, 0xff10];

function toAscii(character: string): string {
  const code = character.charCodeAt(0);
  const zero = ZEROS.find((zero) => code >= zero && code <= zero + 9);
  if (zero !== undefined) return `${code - zero}`;
  if ("．。".includes(character)) return ".";
  if ("，、".includes(character)) return ",";
  return /[\s'’\u066c]/.test(character) ? " " : character;
}

/** The digits before and after `mark`, if the rest is grouped like 1,234,567 or, as in India, 12,34,567. */
function reading(text: string, mark: string): [string, string] | undefined {
  const [whole = "", part = "", extra] = text.split(mark);
  const isWhole = /^(\d*|[1-9]\d{0,2}([., ])(\d{3}\2)*\d{3}|[1-9]\d?,(\d\d,)+\d{3})$/.test(whole);
  if (!isWhole || extra !== undefined || !/^\d*$/.test(part) || whole + part === "") return undefined;
  return [whole.replace(/\D/g, ""), part];
}

/** A positive number with either decimal mark, in units of its last decimal. */
export function readNumber(typed: string, { decimals, mark }: Notation): bigint {
  const text = [...typed].map(toAscii).join("").trim();
  const quoted = JSON.stringify(typed);
  let found = reading(text, ".") ?? reading(text, ",") ?? reading(text, "\u066b");

  // 1.500 has two readings. One counts only if custom and the number of decimals both point to it.
  const [, before = "", used, after = ""] = /^([1-9]\d{0,2})([.,])(\d{3})$/.exec(text) ?? [];
  if (used !== undefined) {
    const isFraction = decimals >= 3;
    if (mark === null || (used === mark) !== isFraction) {
      const large = before + after;
      const fraction = after.padEnd(4, "0").slice(0, decimals);
      const small = fraction === "" ? before : `${before}${mark ?? used}${fraction}`;
      throw new CheckoutError("ambiguous", `${quoted} is ambiguous. Write ${large} or ${small}.`, {
        large,
        small,
      });
    }
    found = isFraction ? [before, after] : [before + after, ""];
  }

  const invalid = () =>
    new CheckoutError(
      "number",
      `${quoted} is not a positive number of up to ${MAX_DIGITS} digits, like 1234.5.`,
    );
  if (found === undefined || found[0].length > MAX_DIGITS) throw invalid();
  // Shop software writes 600.00 for yen, too.
  const part = /^00?$/.test(found[1]) ? "" : found[1];
  if (part.length > decimals) {
    throw new CheckoutError("decimals", `${quoted} has too many decimals; the maximum is ${decimals}.`, {
      decimals,
    });
  }
  const units = BigInt(found[0] + part.padEnd(decimals, "0"));
  if (units === 0n) throw invalid();
  return units;
}
