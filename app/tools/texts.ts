// Finds the texts of the app in its source.

import { readdirSync, readFileSync } from "node:fs";

import { type ESTree, parseSync, Visitor } from "vite";

import scenarios from "../../packages/mars-lab/results/results.json";
import errors from "../../packages/mars-types/meanings/errors.json";
import omitted from "../../packages/mars-types/meanings/omitted.json";
import parameters from "../../packages/mars-types/meanings/parameters.json";
import { MEANINGS } from "../src/chain/describe";

const SOURCE = new URL("../src/", import.meta.url);
/** Attributes that people read or hear. */
const SPOKEN = ["alt", "aria-label", "empty", "label", "placeholder", "title"];
const isWords = (text: string) => /[a-z]{2}/.test(text) && text.trim() !== "Mars";

/** A call of `t` or `rich`, with the names of the values that it passes, if they are written out there. */
export type Use = { text: string; markup: boolean; values: string[] | undefined };

const keysOf = (node: ESTree.Argument | undefined) =>
  node?.type === "ObjectExpression"
    ? node.properties.flatMap((each) =>
        each.type === "Property" && "name" in each.key ? String(each.key.name) : [],
      )
    : node === undefined
      ? []
      : undefined;

type Advice = { unit?: string; hint?: string; hint_at?: Record<string, string>; in?: Record<string, Advice> };

const hintsOf = (advice: Advice): string[] =>
  Object.values(advice.hint_at ?? {}).concat(
    advice.hint ?? [],
    Object.values(advice.in ?? {}).flatMap(hintsOf),
  );

/** Every text, and the `strays` that no catalog can reach. */
export function findTexts(): { uses: Use[]; strays: string[] } {
  const fromData = [
    ...scenarios.map(({ title }) => title),
    ...MEANINGS.values(),
    ...Object.values<Advice>(errors).flatMap(hintsOf),
    ...Object.values(omitted).flatMap((fields) => Object.values<string>(fields)),
    ...Object.values(parameters)
      .flat()
      .flatMap(({ label, effect }) => [label, effect]),
  ];
  const uses: Use[] = fromData.map((text) => ({ text, markup: false, values: [] }));
  const strays: string[] = [];
  for (const file of readdirSync(SOURCE, { recursive: true, encoding: "utf8" }).sort()) {
    if (!/(?<!\.test)\.tsx?$/.test(file) || file.startsWith("chain/schema")) continue;
    new Visitor({
      CallExpression({ callee, arguments: [text, values] }) {
        if (callee.type !== "Identifier" || !["t", "rich"].includes(callee.name)) return;
        if (text?.type !== "Literal") strays.push(`${file}: a text that is not a literal`);
        else uses.push({ text: String(text.value), markup: callee.name === "rich", values: keysOf(values) });
      },
      TemplateElement({ value, tail }) {
        if (!tail && value.raw.endsWith("$")) strays.push(`${file}: a dollar sign that bypasses inDollars`);
      },
      JSXText({ value }) {
        if (isWords(value) || value.includes("$")) strays.push(`${file}: ${value.trim()}`);
      },
      JSXAttribute({ name, value }) {
        if (SPOKEN.includes(String(name.name)) && value?.type === "Literal" && isWords(value.value))
          strays.push(`${file}: ${value.value}`);
      },
    }).visit(parseSync(file, readFileSync(new URL(file, SOURCE), "utf8")).program);
  }
  return { uses, strays };
}
