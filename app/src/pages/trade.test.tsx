import { expect, test } from "vitest";
import { ExitWords } from "../features/treasury/exit-terms";
import RedemptionLimits from "../features/treasury/redemption-limits";
import { fixedPrice, inspection, oracleOf } from "../test/oracle";
import { textOf } from "../test/render";
import { reserve_limits, treasury as usual } from "../test/treasury";

const words = (unpriced: unknown[], paused: boolean, USDC = inspection("1")) => {
  const treasury = {
    ...usual,
    reserve_limits,
    solvency: { ...usual.solvency, unpriced },
    pauses: { pauses: [{ switch: "redeem", paused }] },
  };
  return textOf(<ExitWords fee={5} />, { answers: { treasury, oracle: oracleOf({ USDC }) }, now: 0 });
};

test("an exit names its fee", () => {
  const text = words([], false);
  expect(text).toContain("less 0.05 %");
  expect(text).toContain("that is 99.95 cents");
  expect(text).not.toContain("no XMS");
});

test("an exit warns when it may pay no XMS", () => {
  expect(words([{ native: "sats" }], false)).toContain("no current price for BTC. You still get your share");
  expect(words([], true)).toContain("While redemption is paused, exits pay no XMS");
});

test("promises come with their conditions", () => {
  expect(words([], false)).toMatch(/later exits can get less.*at most 0\.6 XMS per USDM/);
});

test("at a fixed price, an exit promises USDC instead of cents", () => {
  const text = words([{ native: "uusdc" }], false, fixedPrice("paused"));
  expect(text).toContain("If USDC loses its peg, the reserve does not make up the difference");
  expect(text).not.toMatch(/cents|no current price for|XMS/);
});

test("a redeemer's wait counts the claims ahead", () => {
  const budget = { capacity: "25000000000", level: "10000000000" };
  const shown = (waiting: string) => {
    const treasury = {
      reserve_limits,
      epoch: { epoch_budget: budget, day_budget: budget },
      queue: { waiting },
    };
    return textOf(<RedemptionLimits used={{ USDM: 30_000_000_000n }} />, { answers: { treasury }, now: 0 });
  };
  expect(shown("0")).not.toContain("a new claim would wait");
  expect(shown("980000000000")).toMatch(/at least 40 days.*100,000 XMS a day/);
});
