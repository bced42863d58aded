import { explainRefusal, type RefusalCode } from "mars-sdk";
import { expect, test } from "vitest";

import vectors from "../../tests/vectors/refusals.json" with { type: "json" };

const refusal = (code: RefusalCode) => ({ code, message: "the cost (uusdm)", value: "1500000", limit: "1" });

test("the code, the contract and the call decide the unit", () => {
  expect(explainRefusal(refusal("reserve_short"))).toMatchObject({ message: "the cost", value: "1.5 XMS" });
  expect(explainRefusal(refusal("max_in"))).toMatchObject({ message: "the cost (uusdm)", value: "1500000" });
  expect(explainRefusal(refusal("max_in"), { contract: "fixed-income" }).value).toBe("1.5 USDM");
  expect(explainRefusal(refusal("max_in"), { paid: { symbol: "BTC", decimals: 8 } }).value).toBe("0.015 BTC");
});

test("a code of a later release is shown as it is", () => {
  expect(explainRefusal(refusal("new" as RefusalCode))).toMatchObject({ value: "1500000", hint: "" });
});

test.each(vectors.refusals)("$name", ({ name: _, refusal, ...expected }) => {
  const { message, value, limit, hint } = explainRefusal({ ...refusal, code: refusal.code as RefusalCode });
  expect({ hint, text: `${message}: ${value}, limit ${limit}` }).toMatchObject(expected);
});
