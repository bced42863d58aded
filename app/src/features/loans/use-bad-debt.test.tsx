import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { expect, test } from "vitest";
import { inspection, oracleOf } from "../../test/oracle";
import { textOf } from "../../test/render";
import { useBadDebt } from "./use-bad-debt";

function Warning() {
  const { warning } = useBadDebt({ date: 1, debt: "900000000" } as DateResponse);
  return warning ? `${warning.severe ? "Severe" : "Mild"}: ${warning.text}` : "None";
}

const loan = (collateral: string, debt: string) => ({
  asset: { native: "sats" },
  loan: { collateral, debt },
});

test.each([
  ["all debt", loan("1", "0"), /^Severe: This maturity .* owe 900\.00 USDM/],
  ["some debt", loan("1000000", "700000000"), /^Severe: Insolvent .* owe 100\.00 USDM .* owe 200\.00 USDM/],
  ["no debt", loan("100000000", "900000000"), /^None$/],
])("dust hides %s", (_, first, expected) => {
  const loans = [first, ...Array(150).fill(loan("1", "0"))];
  const answers = { "fixed-income": { loans: { loans } }, oracle: oracleOf({ BTC: inspection("60000") }) };
  expect(textOf(<Warning />, { answers, now: 0 })).toMatch(expected);
});
