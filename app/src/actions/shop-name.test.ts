import { readFileSync } from "node:fs";

import { expect, test } from "vitest";

import { nameProblem, nameWarning, normalName } from "./shop-name";

test.each(["Cafe\u0301 Müller ", "Пекарня 24", "東京ラーメン", "مقهى", "Phở & Co.", "𠮷".repeat(40)])(
  "%s is an ordinary name",
  (typed) => {
    const name = normalName(typed);
    expect(nameProblem(name) ?? nameWarning(name)).toBeUndefined();
  },
);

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

test.each(["M\u0430rs", "\u0421\u041e\u041e\u0420", "\uff2dars", "M\u0251rs", "A \uff08shop 1\uff09"])(
  "%s may imitate another name",
  (name) => {
    expect(nameWarning(name)).toBeDefined();
  },
);

test("the element that holds a name clips stacked accents, with or without a class", () => {
  const css = readFileSync(new URL("../ui/look/payments.css", import.meta.url), "utf8");
  expect(css).toMatch(/^bdi {[^}]*display: inline-block;[^}]*overflow: clip;/m);
});
