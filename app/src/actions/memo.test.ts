import { expect, test } from "vitest";
import { message } from "../../../sdk/test/protobuf";
import { memoLimit, memoProblem, readMemo } from "./memo";

test("a memo loses its outer spaces and its width, and keeps zeros and case", () => {
  expect(readMemo(" ００12 aＢ\n")).toBe("0012 aB");
});

test("the limit is the chain's, and counts bytes", () => {
  expect(memoProblem("a".repeat(256))).toBeUndefined();
  expect(memoProblem("备".repeat(86))).toBe("The memo is too long: 258 bytes. The limit is 256.");
  expect(memoProblem("a".repeat(65), memoLimit.read(message([1, message([1, 64])])))).toContain(
    "limit is 64",
  );
});

test.each(["200B", "202E", "00A0", "000A"])("U+%s cannot hide in a memo", (code) => {
  expect(memoProblem(`1${String.fromCodePoint(Number.parseInt(code, 16))}2`)).toContain(`U+${code}`);
});
