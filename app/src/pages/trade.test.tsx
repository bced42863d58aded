import { expect, test } from "vitest";

import { Guarantees } from "../features/treasury/guarantees";
import { textOf } from "../test/render";
import { ExitWords } from "./trade";

const words = (unpriced: unknown[], paused: boolean) => {
  const treasury = { solvency: { unpriced }, pauses: { pauses: [{ switch: "redeem", paused }] } };
  return textOf(<ExitWords fee={5} />, { answers: { treasury }, now: 0 });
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
  expect(words([], false)).toContain("later exits can get less");
  expect(textOf(<Guarantees />, { answers: {}, now: 0 })).toMatch(
    /validators and governance.*no outside audit/,
  );
});
