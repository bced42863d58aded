import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { expect, test } from "vitest";
import { inspection, oracleOf } from "../../test/oracle";
import { textOf } from "../../test/render";
import { useBadDebt } from "./use-bad-debt";

function Warning() {
  const { warning, missing = "None" } = useBadDebt({
    date: 1,
    debt: "900000000",
    terms: { least: 0 },
  } as DateResponse);
  return warning ? `${warning.severe ? "Severe" : "Mild"}: ${warning.text}` : missing;
}

const loan = (collateral: string, debt: string) => ({
  asset: { native: "sats" },
  loan: { collateral, debt },
});

function shown(loans: object[], reserve: object | undefined, others: object[] = []): string {
  const oracle = oracleOf({ BTC: inspection("60000") });
  return textOf(<Warning />, {
    answers: {
      "fixed-income": { loans: { loans }, reserve, dates: { dates: others, can_open: [] } },
      oracle,
    },
    now: 0,
  });
}

test.each([
  ["all debt", loan("1", "0"), /^Severe: This maturity .* owe 900\.00 USDM/],
  ["some debt", loan("1000000", "700000000"), /^Severe: Insolvent .* owe 100\.00 USDM .* owe 200\.00 USDM/],
  ["no debt", loan("100000000", "900000000"), /^None$/],
])("dust hides %s", (_, first, expected) => {
  const loans = [first, ...Array(150).fill(loan("1", "0"))];
  expect(shown(loans, { reserve: "0", lost: "0" })).toMatch(expected);
});

test.each([
  [
    "covers it",
    { reserve: "300000000", lost: "0" },
    /^Mild: Insolvent .* owe 300\.00 USDM .* holds 300\.00 USDM/,
  ],
  ["falls short", { reserve: "299999999", lost: "0" }, /^Severe: Insolvent/],
  ["cannot be read", new Error("timeout"), /^Severe: Insolvent .* does not cover\.$/],
  ["is still loading", undefined, /^Loading$/],
])("a bad debt, while the reserve %s", (_, reserve, expected) => {
  expect(shown([loan("1000000", "900000000")], reserve)).toMatch(expected);
});

test("another maturity's bad debt may take the reserve first", () => {
  const beside = (reserve: string) =>
    shown([loan("1000000", "900000000")], { reserve, lost: "1" }, [
      { date: 2, debt: "900000000", terms: { least: 0 } },
    ]);
  expect(beside("600000001")).toMatch(/^Mild: .* may first take 300\.01 USDM/);
  expect(beside("600000000")).toMatch(/^Severe: /);
});
