import { expect, test } from "vitest";

import { formatTyped, parseTyped } from "./typed";

const LOCALES = ["en-US", "en-IN", "de-DE", "de-AT", "de-CH", "es-ES", "es-MX", "fr-FR", "zh-CN", "ar-EG"];

test.each(LOCALES)("%s: what has one reading is read so, and nonsense is refused", (locale) => {
  const read = {
    "4,50": 4_500n,
    "4.5": 4_500n,
    "0,500": 500n,
    "0.500": 500n,
    ",5": 500n,
    " 1 000,5 ": 1_000_500n,
    "1234,567": 1_234_567n,
    "４。５": 4_500n,
  };
  for (const [text, units] of Object.entries(read)) expect(parseTyped(text, 3, locale), text).toBe(units);
  for (const text of [
    "",
    "1,2,3",
    "4 50",
    "1,00.5",
    "1,000,5",
    ",",
    ".",
    "-1",
    "1e9",
    "2²",
    "0x10",
    "1.0001",
  ])
    expect(parseTyped(text, 3, locale), text).toBeTypeOf("string");
});

test.each(LOCALES)("%s: what Max fills in is read back exactly", (locale) => {
  for (const units of [0n, 1n, 4_125_000n, 999_999_000n, 1_000_000_000n, 10n ** 30n + 1n])
    expect(parseTyped(formatTyped(units, 6, locale), 6, locale)).toBe(units);
});

test.each([
  ["en-US", "4,500", 4_500_000n],
  ["en-US", "1,000.50", 1_000_500n],
  ["en-US", "1.000,50", "Use digits and one decimal point only, as in 1234.5."],
  ["en-IN", "1,00,000", 100_000_000n],
  ["de-DE", "4,500", 4_500n],
  ["de-DE", "1.000,50", 1_000_500n],
  ["es-ES", "1.000,50", 1_000_500n],
  ["de-DE", "1.000.000", 1_000_000_000n],
  ["de-DE", "1,000.50", "Use digits and one decimal point only, as in 1234,5."],
  ["de-DE", "4.500", "This number is ambiguous. Write 4500 or 4,5."],
  ["fr-FR", "10.000", "This number is ambiguous. Write 10000 or 10."],
  ["de-CH", "1'000.5", 1_000_500n],
])("%s: %s", (locale, text, read) => expect(parseTyped(text, 3, locale)).toBe(read));
