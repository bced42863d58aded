import { expect, test } from "vitest";

import { decodeFields, decodeMessage, encodeFields, encodeMessage, toText } from "../src/wire.js";

const bytes = (hex: string) => Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));

test("strings come back, of any length and script", () => {
  const long = "ü".repeat(20_000);
  const fields = decodeFields(bytes(encodeFields("mars1", long)));
  expect(toText(fields.get(1)?.[0])).toBe("mars1");
  expect(toText(fields.get(2)?.[0])).toBe(long);
});

test("an answer that is cut off is an error", () => {
  expect(() => decodeFields(bytes("0a"))).toThrow("ends too early");
  expect(() => decodeFields(bytes("0f"))).toThrow("unknown kind");
  expect(() => decodeFields(bytes("0c"))).toThrow("unknown kind");
});

test("messages of contracts keep text as it is", () => {
  const message = { propose: { title: "Mehr für alle — 火星" } };
  expect(decodeMessage(encodeMessage(message))).toEqual(message);
});
