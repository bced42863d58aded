// Numbers as a shop's staff type them, whatever their keyboard and their browser's language.

import { formatUnits } from "../amount.js";
import { CheckoutError } from "./error.js";

export type Notation = {
  decimals: number;
  /** The customary decimal mark, or null if customs differ. */
  mark: string | null;
  /** Whether a total may have cents, although daily life has none. ISO 4217 keeps them for forints, for example. */
  cents?: boolean | undefined;
};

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

/** A positive number with either decimal mark, as a plain decimal. */
export function readNumber(typed: string, { decimals, mark, cents }: Notation): string {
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
  const max = cents ? 2 : decimals;
  if (part.length > max) {
    throw new CheckoutError("decimals", `${quoted} has too many decimals; the maximum is ${max}.`, {
      decimals: max,
    });
  }
  if (!/[1-9]/.test(found[0] + part)) throw invalid();
  return `${found[0] || 0}.${part || 0}`;
}

/** A plain decimal with at most the six decimals that a link can carry, and without needless zeros. */
export function rounded(plain: string): string {
  const [, whole = "0", part = ""] = /^(\d{1,15})(?:\.(\d+))?$/.exec(plain) ?? [];
  const millionths = (BigInt(whole + part.padEnd(7, "0").slice(0, 7)) + 5n) / 10n;
  if (millionths > 0n) return formatUnits(millionths, 6);
  throw new CheckoutError(
    "number",
    `${JSON.stringify(plain)} is not a number like 1234.5, of at least 0.000001 and up to ${MAX_DIGITS} digits.`,
  );
}
