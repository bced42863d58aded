import { expect, test } from "vitest";

import { readTolerance } from "./price-limits";

test("a tolerance is taken as entered, or refused", () => {
  expect(readTolerance("0,50")).toEqual({ points: 50n });
  expect(readTolerance("5").warning).toBeDefined();
  for (const text of ["99", "abc", "0.125", ""]) expect(readTolerance(text).problem).toBeDefined();
});
