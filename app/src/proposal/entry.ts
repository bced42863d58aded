// Numbers of a message as people type them: 12.5 % for 1250, or 7 days for 604800.

import { t } from "../i18n";
import { formatTyped, parseTyped } from "../money/typed";

/** `size` is one of these in the message's own unit. */
export type EntryUnit = { name: string; size: bigint };

export const DURATIONS: EntryUnit[] = [
  { name: t("days"), size: 86_400n },
  { name: t("hours"), size: 3_600n },
  { name: t("minutes"), size: 60n },
  { name: t("seconds"), size: 1n },
];

const PLACES = 18;
const ONE = 10n ** BigInt(PLACES);

/** The number for the message; undefined if the text is no number, or would have to be rounded. */
export function readEntry(text: string, { size }: EntryUnit): bigint | undefined {
  const typed = parseTyped(text, PLACES);
  return typeof typed === "bigint" && (typed * size) % ONE === 0n ? (typed * size) / ONE : undefined;
}

export const showEntry = (value: bigint, { size }: EntryUnit): string =>
  formatTyped((value * ONE) / size, PLACES);

/** The number in a field of a message, unless it holds something else. */
export const numberIn = (value: unknown): bigint | undefined =>
  /^\d+$/.test(String(value)) ? BigInt(String(value)) : undefined;

/** A field's value for a text. What cannot be read goes into the message as typed, which marks it as faulty. */
export function entryValue(text: string, unit: EntryUnit, integer: boolean): string | number | undefined {
  const number = readEntry(text, unit);
  if (number === undefined) return text || undefined;
  return integer && number <= Number.MAX_SAFE_INTEGER ? Number(number) : String(number);
}

/** The reverse of `entryValue`. */
export function entryText(value: unknown, unit: EntryUnit): string {
  const number = numberIn(value);
  return number === undefined ? String(value ?? "") : showEntry(number, unit);
}
