import { expect, test } from "vitest";
import { largestAccepted } from "./maximum";

test.each([
  [123_456_789n, 200_000_000n, 123_456_789n],
  [100_000_000_000n, 41_666_666n, 41_660_000n],
  [50n, 7n, 7n],
  [50n, 0n, 0n],
])("of %i with a limit of %i, %i are accepted", async (most, limit, found) => {
  expect(await largestAccepted(most, async (amount) => amount <= limit)).toBe(found);
});
