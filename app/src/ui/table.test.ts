import { expect, test } from "vitest";
import { csvCell } from "./table";

test("a cell of a CSV file stays one cell, and text", () => {
  expect(["4.5", 'a,"b"', "-A1", "=1;2"].map(csvCell)).toEqual(["4.5", '"a,""b"""', "'-A1", `"'=1;2"`]);
});
