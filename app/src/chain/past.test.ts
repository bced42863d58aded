import { expect, test } from "vitest";
import { network } from "../test/network";
import { connectTo, responseAt, statusAt } from "../test/node";
import { sampleState } from "./past";

test("samples cover the state that a pruning node still has", async () => {
  const live = connectTo({
    status: () => statusAt(1_000_000),
    abci_query: ({ height }) =>
      Number(height) < 999_000 ? { response: { code: 18 } } : responseAt(Number(height), null),
  });
  const points = await sampleState(
    live,
    network.query("staking", { pool: {} }),
    5,
    async (_, height) => height,
  );
  expect(points).toHaveLength(5);
  expect(points[0]?.values[0]).toBeGreaterThanOrEqual(999_000);
  expect(points[0]?.values[0]).toBeLessThan(999_100);
  expect(points[4]).toEqual({ time: 100_000_000, values: [1_000_000] });
});
