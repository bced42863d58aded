// Reads a recovery phrase as people type or paste it. It never corrects a word, or tries another order.

import { Bip39, EnglishMnemonic } from "@cosmjs/crypto";
import { t } from "../../i18n";

export const WORDS = 24;
const LIST = new Set(EnglishMnemonic.wordlist);
/** Characters without width, which come along from web pages and chats. */
const INVISIBLE = /\p{Default_Ignorable_Code_Point}+/u;

export type Entry = { word: string; place: number };

/** The words of a text. Each has the number that stands before it, or else follows the previous word. */
export function entriesOf(text: string): Entry[] {
  const plain = text.normalize("NFKC").toLowerCase();
  const entries: Entry[] = [];
  let place = 1;
  for (const [token, digits] of plain.matchAll(/(\d+)|[\p{L}\p{M}\p{Cf}]+/gu)) {
    const parts = token.split(INVISIBLE).filter(Boolean);
    const whole = parts.join("");
    if (digits) place = Number(digits);
    else for (const word of LIST.has(whole) ? [whole] : parts) entries.push({ word, place: place++ });
  }
  return entries;
}

function flawOf(entries: Entry[]): string | undefined {
  const unknown = entries.find(({ word }) => !LIST.has(word));
  if (unknown) {
    const { place, word } = unknown;
    return t("Word {place}, “{word}”, is not on the list of English recovery words. Check its spelling.", {
      place,
      word: word.length > 20 ? `${word.slice(0, 20)}…` : word,
    });
  }
  const places = entries.map(({ place }) => place);
  const misplaced = entries.find(({ place }, at) => place < 1 || place > WORDS || places.indexOf(place) < at);
  if (entries.length !== WORDS) {
    const count = t("A phrase from this app has 24 words, and you entered {count}.", {
      count: entries.length,
    });
    const gap = misplaced ? -1 : places.findIndex((_, at) => !places.includes(at + 1));
    return gap < 0 ? count : `${count} ${t("Word {place} is missing.", { place: gap + 1 })}`;
  }
  return (
    misplaced &&
    t(
      "“{word}” has the number {place}. Use each number from 1 to 24 once, or leave the numbers out.",
      misplaced,
    )
  );
}

/** The entropy of a phrase, or what is wrong with it. That message may quote a word, so never log it. */
export function readPhrase(text: string): Uint8Array | string {
  const entries = entriesOf(text);
  const flaw = flawOf(entries);
  if (flaw !== undefined) return flaw;
  const words = entries.toSorted((a, b) => a.place - b.place).map(({ word }) => word);
  try {
    return Bip39.decode(new EnglishMnemonic(words.join(" ")));
  } catch {
    return t(
      "These 24 words do not fit together: one is wrong or out of order. If you wrote them in two columns, enter the whole left column first.",
    );
  }
}
