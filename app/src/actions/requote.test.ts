import { expect, test } from "vitest";
import { network } from "../test/network";
import { xmsClaim } from "./claim";
import type { Terms } from "./exchange";
import { impactWarning, valueWarning } from "./price-limits";
import { isCovered, isRequoted } from "./requote";

const terms = (amount: bigint, symbol = "USDM"): Terms => ({
  pays: [],
  gets: [{ asset: network.asset(symbol), amount }],
  facts: [],
});

test("a review ignores drift, but not a move, another asset or a new warning", () => {
  const shown = terms(100_000n);
  expect(isRequoted(shown, terms(99_900n))).toBe(false);
  for (const current of [
    terms(99_899n),
    terms(101_000n),
    terms(100_000n, "XMS"),
    { ...shown, warning: { text: "", severe: false } },
  ])
    expect(isRequoted(shown, current)).toBe(true);
  expect(isRequoted({ ...shown, quoted: [500n] }, { ...shown, quoted: [600n] })).toBe(true);
  const [impact, loss] = [impactWarning(100n, 98n), valueWarning(100n, 96n)];
  expect(isRequoted({ ...shown, warning: impact }, { ...shown, warning: loss })).toBe(true);
});

test("consent to a loss does not cover a larger one", () => {
  const losing = (points: bigint) => valueWarning(10_000n, 10_000n - points);
  expect([550n, 610n, 611n].map((points) => isCovered(losing(points), losing(600n)))).toEqual([
    true,
    true,
    false,
  ]);
  expect(isCovered(losing(600n), undefined)).toBe(false);
  expect(isRequoted({ ...terms(1n), warning: losing(600n) }, { ...terms(1n), warning: losing(900n) })).toBe(
    true,
  );
});

test("a claim needs another review if it shrinks, but not as its rewards accrue", () => {
  const shown = xmsClaim(network, 100_000n);
  expect(isRequoted(shown, xmsClaim(network, 200_000n))).toBe(false);
  expect(isRequoted(shown, xmsClaim(network, 99_000n))).toBe(true);
});
