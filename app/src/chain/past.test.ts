import { expect, test } from "vitest";
import { network } from "../test/network";
import { connectTo, responseAt, statusAt } from "../test/node";
import { keptBlocks, recentBlocks, sampleState, spread } from "./past";

test("samples cover the state that a pruning node still has", async () => {
  const live = connectTo({
    status: () => statusAt(1_000_000),
    abci_query: ({ height }) =>
      Number(height) < 999_000 ? { response: { code: 18 } } : responseAt(Number(height), null),
  });
  const points = await sampleState(live, network.query("staking", { pool: {} }), 5, async (_, height) => [
    height,
  ]);
  expect(points).toHaveLength(5);
  expect(points[0]?.values[0]).toBeGreaterThanOrEqual(999_000);
  expect(points[0]?.values[0]).toBeLessThan(999_100);
  expect(points[4]).toEqual({ time: 100_000_000, values: [1_000_000] });
});

test("samples cover the days in which a chain made few blocks", async () => {
  // A week of 300 blocks, and then a day of two blocks a second.
  const timeAt = (height: number) => (height <= 300 ? height * 2_016 : 604_800 + (height - 300) / 2);
  const live = connectTo({
    status: () => statusAt(172_800, { time: timeAt(172_800) }),
    abci_query: ({ height }) => responseAt(Number(height), null),
    header: ({ height }) => ({ header: { time: new Date(timeAt(Number(height)) * 1000).toISOString() } }),
  });
  const points = await sampleState(live, network.query("staking", { pool: {} }), 20, async () => [1]);
  const days = new Set(points.map(({ time }) => Math.floor(time / 86_400)));
  expect([...days]).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
});

test("a long history is sampled evenly, with both ends", () => {
  expect(spread(3, 4)).toEqual([1, 2, 3]);
  expect(spread(10, 4)).toEqual([1, 4, 7, 10]);
  const numbers = spread(100_003, 20);
  expect([numbers[0], numbers.at(-1), new Set(numbers).size]).toEqual([1, 100_003, 20]);
});

const TIP = 1_000_000_000;

test.each<[string, (depth: number) => number | null, number, boolean]>([
  ["a steady chain", (depth) => depth, 86_400, true],
  ["a chain that has just halted for a week", (depth) => depth + (depth < 50 ? 0 : 604_800), 50, true],
  ["a node that lags", (depth) => (depth < 10 ? null : depth), 86_400, true],
  ["a node that has fewer blocks than it says", (depth) => (depth < 5_000 ? depth : null), 5_000, false],
])("the last day's blocks are found on %s", async (_, ageAt, count, isWholeDay) => {
  const live = connectTo({
    status: () => statusAt(TIP, { time: TIP }),
    header({ height }) {
      const age = ageAt(TIP - Number(height));
      return { header: age === null ? null : { time: new Date((TIP - age) * 1000).toISOString() } };
    },
  });
  const { after, since } = await recentBlocks(live, await keptBlocks(live), 86_400);
  expect(TIP - after).toBeGreaterThanOrEqual(count);
  expect(TIP - after).toBeLessThan(1.25 * count);
  if (isWholeDay) expect(TIP - since).toBe(86_400);
  else expect(TIP - since).toBeLessThan(count);
});
