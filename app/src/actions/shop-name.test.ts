import { readFileSync } from "node:fs";

import { expect, test } from "vitest";

import names from "../../../tests/vectors/shop-names.json";
import { nameProblem, nameWarning, normalName } from "./shop-name";

test.each(["Cafe\u0301 Müller ", ...names.ordinary])("%s is an ordinary name", (typed) => {
  const name = normalName(typed);
  expect(nameProblem(name) ?? nameWarning(name)).toBeUndefined();
});

test("length is counted in characters", () => {
  expect(nameProblem("𠮷".repeat(40))).toBeUndefined();
});

test("invisible characters, brackets and wrong lengths are refused", () => {
  for (const name of [
    "",
    "a".repeat(41),
    "a\u202eb",
    "a\u200bb",
    "a\u00a0b",
    "a\nb",
    "\u3164",
    "\ue000",
    "A (shop 1)",
  ])
    expect(nameProblem(name), name).toBeDefined();
});

test.each(names.suspicious)("%s may imitate another name", (name) => {
  expect(nameWarning(name)).toBeDefined();
});

test("the element that holds a name clips stacked accents, with or without a class", () => {
  const css = readFileSync(new URL("../ui/look/parts.css", import.meta.url), "utf8");
  expect(css).toMatch(/^bdi {[^}]*display: inline-block;[^}]*overflow: clip;/m);
});
