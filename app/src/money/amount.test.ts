import { expect, test } from "vitest";
import { usdm } from "../actions/preview";

import { format, formatExact, formatPrice, formatSignificant, parseDecimal, percent, ratio } from "./amount";
import { parseTyped } from "./typed";

/** The same numbers in every run. */
function* numbers(seed: bigint, count: number): Generator<bigint> {
  let state = seed;
  for (let at = 0; at < count; at++) {
    state = (state * 6364136223846793005n + 1442695040888963407n) % 2n ** 64n;
    yield (state * state) >> (state % 120n);
  }
}

test("formatting and parsing are inverse", () => {
  for (const units of [0n, 1n, 10n ** 30n, ...numbers(7n, 300)]) {
    for (const decimals of [0, 6, 8, 18])
      expect(parseTyped(formatExact(units, decimals), decimals)).toBe(units);
  }
});

test("formatted amounts are never more than the exact ones", () => {
  for (const units of numbers(11n, 300)) {
    for (const text of [format(units, 6), format(units, 6, 0), formatSignificant(units, 6)]) {
      if (!text.startsWith("<")) expect(parseTyped(text, 6)).toBeLessThanOrEqual(units);
    }
  }
});

test("amounts are rounded down", () => {
  expect(format(19_999_999n, 6)).toBe("19.99");
  expect(format(1_234_500_000n, 6)).toBe("1,234.50");
  expect(format(1n, 6)).toBe("<0.01");
  expect(format(999_999n, 6, 0)).toBe("<1");
  expect(format(0n, 6)).toBe("0.00");
  expect(formatSignificant(123_456_789n, 6)).toBe("123.456");
  expect(formatSignificant(1_234_567_890_123n, 6)).toBe("1,234,567.89");
});

test("debts are rounded up", () => {
  expect([1n, 2_545_520_000n, 2_545_523_384n].map(usdm.debt)).toEqual([
    "0.01 USDM",
    "2,545.52 USDM",
    "2,545.53 USDM",
  ]);
  expect([format(-1_001_000n, 6), formatSignificant(-100_523_384n, 6)]).toEqual(["-1.01", "-100.524"]);
});

test("prices and percents", () => {
  expect(formatPrice("1")).toBe("1.00");
  expect(formatPrice("0.9987654")).toBe("0.9987");
  expect(formatPrice("0.00012345678")).toBe("0.000123456");
  expect(percent(30)).toBe("0.3\u00a0%");
  expect(percent(10_000n)).toBe("100\u00a0%");
  expect(parseDecimal("0.25")).toBe(25n * 10n ** 16n);
  expect(ratio(1n, 0n)).toBe(0);
  expect(ratio(3n, 2n)).toBe(1);
});
