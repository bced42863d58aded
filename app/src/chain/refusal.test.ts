import { findRefusal, type RefusalCode } from "mars-sdk";
import { ERRORS } from "mars-sdk/schema/errors";
import { expect, test } from "vitest";
import { explain, explainError } from "../actions/explain";

const chain = (inner: string) =>
  `rpc error: code = Unknown desc = failed to execute message; message index: 0: ${inner}: execute wasm contract failed [CosmWasm/wasmd@v0.61.14/x/wasm/keeper/keeper.go:461] with gas used: '173723'`;

test("a refusal is found inside the words of the chain", () => {
  const text = chain("mint_limit: more USDM than the limit (value 900000000000, limit 612750940000)");
  expect(findRefusal(text)).toEqual({
    code: "mint_limit",
    message: "more USDM than the limit",
    value: "900000000000",
    limit: "612750940000",
  });
  expect(findRefusal("out of gas")).toBeUndefined();
  expect(findRefusal("no_such_code: a (value 1, limit 2)")).toBeUndefined();
});

test("the innermost refusal counts where contracts call each other", () => {
  const inner = "min_out: less than the least (value 99, limit 100)";
  const text = chain(`message_failed: message 1 failed: ${inner}`);
  expect(findRefusal(text)?.code).toBe("min_out");
});

test("every code has an explanation with its numbers", () => {
  for (const code of Object.keys(ERRORS) as RefusalCode[]) {
    const { problem, advice } = explain(
      { code, message: "m", value: "1000000", limit: "2000000" },
      1_790_000_000,
    );
    expect(problem, code).toMatch(/^[A-Z\d].*\.$/);
    expect(advice, code).toMatch(/^[A-Z].*[.)]$/);
    expect(problem + advice, code).not.toMatch(/undefined|NaN/);
  }
});

test.each([
  [
    "mint_limit: m (value 900000000000, limit 612750940000)",
    "Only 612,750.94 USDM more can be minted today.",
  ],
  [
    "too_small: the debt (10^-6 notes) is small (value 5, limit 100000001)",
    "A loan's debt must be at least 100.000001 USDM.",
  ],
  ["refund_limit: m (value 6000000, limit 5850000)", "This is 0.15 USDM more than is left to refund."],
  ["mars1x is not allowed to receive funds", "This address of the chain takes no transfers."],
])("%s is put in words", (log, problem) => expect(explainError(chain(log), 0).problem).toBe(problem));
