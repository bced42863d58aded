import { expect, test } from "vitest";

import { toCsv } from "../src/index.js";

test.each([
  ["4.5", "4.5"],
  ["mesa-4 注文", "mesa-4 注文"],
  ['a,"b"', '"a,""b"""'],
  ["-A1", "'-A1"],
  ["=1;2", `"'=1;2"`],
  [" +1", "' +1"],
  ["\0=1", "'\0=1"],
  ["＝1", "'＝1"],
  ["a;=1\t@b\n-c", `"a;'=1\t'@b\n'-c"`],
  ['a;"=1', `"a;'""=1"`],
])("%j stays one cell, and text", (text, cell) => {
  expect(toCsv([[text]])).toBe(`${cell}\n`);
});
