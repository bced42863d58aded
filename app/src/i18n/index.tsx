// Texts in the reader's language. A text is an ICU message in English, which is also its key in the catalogs.

import { IntlMessageFormat } from "intl-messageformat";
import {
  cloneElement,
  createElement,
  Fragment,
  isValidElement,
  type ReactElement,
  type ReactNode,
} from "preact/compat";

import { localizeDollars } from "../money/amount";
import { translationOf } from "./catalog";
import { dateLocale, language } from "./language";

const compiled = new Map<string, IntlMessageFormat>();

/** Translates a text that comes from data, which tools/texts.ts has to list. */
export const translate = (text: string): string => localizeDollars(translationOf(text) || text);

function compile(text: string): IntlMessageFormat {
  const message = compiled.get(text) ?? new IntlMessageFormat(translate(text), language);
  compiled.set(text, message);
  return message;
}

/** `t("Mint {amount}", { amount })`. The text must be a literal, so that `npm run texts` finds it. */
export function t(text: string, values?: Record<string, string | number | undefined>): string {
  return values === undefined ? translate(text) : String(compile(text).format(values));
}

/** The tags that every text can use. */
export const TAGS = {
  b: <b />,
  bdi: <bdi />,
  code: <code />,
  dim: <span className="dim" />,
  address: <span className="address" />,
};

/** A text with markup: `rich("See <link>{name}</link>", { name, link: <Link href="/" /> })`. Values stay text. */
export function rich(text: string, values: Record<string, ReactNode> = {}): ReactElement {
  const entries = Object.entries({ ...TAGS, ...values }).map(([name, value]) => [
    name,
    isValidElement(value) && text.includes(`<${name}>`)
      ? (children: ReactNode[]) => cloneElement(value, undefined, ...children)
      : value,
  ]);
  return createElement(
    Fragment,
    null,
    ...[compile(text).format<ReactNode>(Object.fromEntries(entries))].flat(),
  );
}

/** "USDM and USDC", or as a disjunction "USDM or USDC". */
export const listOf = (items: string[], type: Intl.ListFormatType = "conjunction") =>
  new Intl.ListFormat(dateLocale, { type }).format(items);
