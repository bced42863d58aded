// `npm run texts` runs this with --update, which adds new texts to the catalogs and removes unused ones.

import { IntlMessageFormat } from "intl-messageformat";
import { renderToStaticMarkup } from "preact-render-to-string";
import { describe, expect, test } from "vitest";
import { findTexts } from "../../tools/texts";
import { rich, TAGS } from ".";
import { keyOf } from "./key";
import { LANGUAGES } from "./language";

const { uses, strays } = findTexts();
const texts = [...new Set(uses.map(({ text }) => text))].sort();
const CATALOGS = import.meta.glob<Record<string, string>>("./catalogs/*.json", {
  eager: true,
  import: "default",
});

type Ast = ReturnType<IntlMessageFormat["getAst"]>;
const namesIn = (ast: Ast): string[] =>
  ast.flatMap((part) => [
    // Type 0 is plain text.
    ...(part.type !== 0 && "value" in part ? ["children" in part ? `<${part.value}>` : part.value] : []),
    ...("children" in part ? namesIn(part.children) : []),
    ...("options" in part ? Object.values(part.options).flatMap(({ value }) => namesIn(value)) : []),
  ]);
/** The values and tags of a message. Only English verbs need `person`. */
const namesOf = (text: string) =>
  [...new Set(namesIn(new IntlMessageFormat(text, "en").getAst()))]
    .filter((name) => name !== "person")
    .sort();

test("no text bypasses the catalogs", () => expect(strays).toEqual([]));

test("no two texts share a key", () => expect(new Set(texts.map(keyOf)).size).toBe(texts.length));

test("every text gets its values", () => {
  for (const { text, markup, values } of uses) {
    if (values === undefined) continue;
    const tags = markup ? [...values, ...Object.keys(TAGS)].map((name) => `<${name}>`) : [];
    expect([...values, ...tags], text).toEqual(expect.arrayContaining(namesOf(text)));
  }
});

test("a value is never read as markup", () => {
  expect(renderToStaticMarkup(rich("<b>{name}</b>", { name: "<b>{x}" }))).toBe("<b>&lt;b>{x}</b>");
});

describe.each(Object.keys(LANGUAGES).filter((each) => each !== "en"))("%s", (language) => {
  const path = `./catalogs/${language}.json`;
  const catalog = CATALOGS[path] ?? {};

  test("has exactly the texts of the app; `npm run texts` updates it", async () => {
    const updated = Object.fromEntries(texts.map((text) => [text, catalog[text] ?? ""]));
    await expect(`${JSON.stringify(updated, null, 2)}\n`).toMatchFileSnapshot(path);
  });

  test("translates every text, with the same values and tags", () => {
    expect(texts.filter((text) => !catalog[text])).toEqual([]);
    for (const text of texts) expect(namesOf(catalog[text] ?? ""), text).toEqual(namesOf(text));
  });
});
