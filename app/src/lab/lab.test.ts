import { expect, test } from "vitest";

import results from "../../../packages/mars-lab/results/results.json";
import { scenarios, worst } from "./scenarios";
import { takeTable } from "./table";

test("a table is separated from the text around it", () => {
  const text = "Why.\n\n| a | verdict |\n|---|---|\n| 1 | same |\n| 2 | worse |\n\nMore.";
  const { table, rest } = takeTable(text, (columns) => columns.includes("verdict"));
  expect(table).toEqual({
    columns: ["a", "verdict"],
    rows: [
      ["1", "same"],
      ["2", "worse"],
    ],
  });
  expect(rest).toBe("Why.\n\nMore.");
  expect(takeTable(text, (columns) => columns.includes("b"))).toEqual({ table: undefined, rest: text });
  expect(takeTable("| no | table |", () => true).table).toBeUndefined();
});

test("every scenario of the manual has its results, and each plot a scenario", () => {
  expect(scenarios.length).toBeGreaterThan(20);
  for (const { title, runs, lowest: own } of scenarios) {
    expect(runs[0]?.coin, title).toBe("USDM");
    for (const { lowest, hours } of runs) {
      expect(lowest, title).toBeGreaterThan(0);
      expect(hours, title).toBeGreaterThanOrEqual(0);
    }
    expect(own, title).toBe(runs[0]?.lowest);
  }
  expect(scenarios.filter((scenario) => scenario.plot !== undefined)).toHaveLength(3);
});

test("the figure for each risk is the worst of its kind", () => {
  const lowest = { run: 1, depeg: 1, crash: 1 };
  for (const { name, stage, usual } of results) {
    const risk = name.includes("usdc") ? "depeg" : stage === 1 ? "run" : "crash";
    lowest[risk] = Math.min(lowest[risk], usual.lowest);
  }
  expect(worst).toEqual(lowest);
});
