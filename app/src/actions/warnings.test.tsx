// The cases that marsd passes too.

import { expect, test } from "vitest";
import vectors from "../../../tests/vectors/warnings.json";
import { badDebt } from "../features/loans/bad-debt";
import Trade from "../pages/trade";
import { inspection, oracleOf } from "../test/oracle";
import { type Answers, textOf } from "../test/render";
import { badDebtWarning } from "./warnings";

const asset = { native: "uusdc" };
const treasury = {
  assets: { assets: [{ asset, cap: "1", held: "1", listed: true }] },
  config: { params: { mint_limit: { rate: 10_000, floor: "10000000000000" } } },
};
const tradePage = (way: string, answers: Answers) =>
  textOf(<Trade />, {
    answers: { treasury, swap: { pools: { pools: [] } }, ...answers },
    now: 0,
    path: `/swap?way=${way}`,
  });

test.each(vectors.redemptions)("redeeming at $twap_24h while XMS costs $mint", ({ warns, ...market }) => {
  const text = tradePage("redeem", { oracle: { market: { market } } });
  expect(/XMS has fallen to \$0\.25.*Cash out at the treasury/.test(text)).toBe(warns);
});

test.each(vectors.mints)("minting at a coverage of $coverage", ({ coverage, warns }) => {
  const text = tradePage("mint", {
    oracle: oracleOf({ USDC: inspection("1") }),
    treasury: {
      assets: { assets: [{ asset, held: coverage, listed: true }] },
      positions: { positions: [] },
      solvency: { usdm_supply: "10000" },
    },
  });
  expect(text.includes("cover only")).toBe(warns);
});

test.each(vectors.lending)(
  "a bad debt of $bad_debt",
  ({ loans, bonus, bad_debt, elsewhere, reserve, refused }) => {
    const read = loans.map(([debt, value]) => ({
      debt: BigInt(debt ?? 0),
      value: value ? BigInt(value) : undefined,
    }));
    expect(badDebt(read, bonus)).toBe(BigInt(bad_debt));
    expect(
      badDebtWarning(badDebt(read, bonus), { amount: BigInt(reserve), elsewhere: BigInt(elsewhere) })
        ?.severe ?? false,
    ).toBe(refused);
  },
);
