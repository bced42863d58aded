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
