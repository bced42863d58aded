import { expect, test } from "vitest";
import { readEntry, showEntry } from "./entry";

test("numbers are read in the unit shown, and never rounded", () => {
  const [percent, days] = [
    { name: "%", size: 100n },
    { name: "days", size: 86_400n },
  ];
  expect(["15", "0.15", "0.155", "-1"].map((text) => readEntry(text, percent))).toEqual([
    1_500n,
    15n,
    undefined,
    undefined,
  ]);
  expect(readEntry("1.5", days)).toBe(129_600n);
  expect(showEntry(1_250n, percent)).toBe("12.5");
});
