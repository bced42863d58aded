// The reader's language and locale. They are fixed while a page is open, so constants may hold texts.

import { deviceStore } from "../state/storage";

export const LANGUAGES = { en: "English", es: "Español", zh: "中文" };
export type Language = keyof typeof LANGUAGES;

const STORED = "mars.language";
const inBrowser = typeof window !== "undefined";

function isLocale(tag: string): boolean {
  try {
    return Intl.NumberFormat.supportedLocalesOf(tag).length > 0;
  } catch {
    // Some systems report tags such as `en-US@posix`.
    return false;
  }
}

const preferred = inBrowser ? navigator.languages.filter(isLocale) : [];

const chosen = inBrowser && (deviceStore.getItem(STORED) ?? new URLSearchParams(location.search).get("lang"));

/** The language that the reader chose, or else the first of the browser's that the app speaks. */
export const language: Language =
  [chosen || "", ...preferred]
    .map((tag) => tag.split("-")[0] ?? "")
    .find((each): each is Language => Object.hasOwn(LANGUAGES, each)) ?? "en";

/** Numbers follow the browser in every language, as its keyboard does. */
export const numberLocale = preferred[0] ?? "en";

/** Dates contain words, so they follow the language. English puts the day first: 18 Dec, 15:30. */
export const dateLocale = language === "en" ? "en-GB" : language;

export function chooseLanguage(next: string): void {
  deviceStore.setItem(STORED, next);
  if (!deviceStore.keeps(STORED)) {
    const address = new URL(location.href);
    address.searchParams.set("lang", next);
    history.replaceState(history.state, "", address);
  }
  location.reload();
}
