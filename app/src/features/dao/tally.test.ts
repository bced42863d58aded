import { expect, test } from "vitest";
import { whyDefeated } from "./tally";

test.each([
  ["3000000", "0", "2 votes short of the quorum"],
  ["5000000", "5000001", "more votes against than for"],
  ["5000000", "5000000", "no majority of circulating XMS"],
])("defeated with %s for and %s against", (votes_for, against, reason) => {
  expect(whyDefeated({ votes_for, against, abstain: "9000000" }, "5000000")).toBe(`Rejected: ${reason}`);
});
