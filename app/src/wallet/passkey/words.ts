// Reads a recovery phrase as people type or paste it. It never corrects a word, or tries another order.

import { Bip39, EnglishMnemonic } from "@cosmjs/crypto";
import { t } from "../../i18n";

export const WORDS = 24;
const LIST = new Set(EnglishMnemonic.wordlist);
/** Characters without width, which come along from web pages and chats. */
const INVISIBLE = /\p{Default_Ignorable_Code_Point}+/u;

export type Entry = { word: string; place: number };

/** As in “Word 7:”. */
const LABEL = /(?:word|palabra|单词|第)\s*#?(?=\d)/g;
const ORDINAL = /(?<=\d)(?:\.?[ºª]|(?:st|nd|rd|th)\b|\s*个单词)/gi;

const isNumber = (part: string): boolean => /^\d+$/.test(part);

/** Splits “7cage” into a number and a word, but leaves a typo such as “1ive” whole. */
function partsOf(token: string): string[] {
  const parts = (token.match(/\d+|\D+/g) ?? []).flatMap((run) => {
    const pieces = run.split(INVISIBLE).filter(Boolean);
    return LIST.has(pieces.join("")) ? pieces.join("") : pieces;
  });
  return parts.every((part) => isNumber(part) || LIST.has(part))
    ? parts
    : token.split(INVISIBLE).filter(Boolean);
}

/** The words of a text. Each has the number that stands before it, or else follows the previous word. */
export function entriesOf(text: string): Entry[] {
  const plain = text.replace(ORDINAL, " ").normalize("NFKC").toLowerCase();
  // “word” is also on the list, so it is a label only if most numbers have it.
  const bare = (plain.match(LABEL) ?? []).length > WORDS / 2 ? plain.replace(LABEL, " ") : plain;
  const entries: Entry[] = [];
  let place = 1;
  for (const part of (bare.match(/[\d\p{L}\p{M}\p{Cf}]+/gu) ?? []).flatMap(partsOf)) {
    if (isNumber(part)) place = Number(part);
    else entries.push({ word: part, place: place++ });
  }
  return entries;
}

/** A short line is a title if the words below it are numbered from 1. */
function withoutTitle(text: string): string {
  const [, title = "", rest = text] = /^([^\n]*)\n\s*([^\d\n]{0,9}0?1\D.*)/s.exec(text.trim()) ?? [];
  const above = entriesOf(title);
  // A line of recovery words may hold those that are missing below it.
  const needed = above.every(({ word }) => LIST.has(word)) ? WORDS : WORDS / 2;
  return above.length < WORDS / 2 && entriesOf(rest).length >= needed ? rest : text;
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
  const entries = entriesOf(withoutTitle(text));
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
