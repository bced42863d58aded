import { expect, test } from "vitest";

import { NodeError, type Querier } from "../src/index.js";
import { queryReserveLimits } from "../src/value/reserve.js";
import { network } from "./network.js";

const read = (response: object) =>
  queryReserveLimits(
    {
      query: () => (response instanceof Error ? Promise.reject(response) : Promise.resolve(response)),
    } as Querier,
    network,
  );

test("the limits are in XMS", async () => {
  const limits = { per_day: { capacity: "100000000000", level: "2500000" }, per_usdm: "0.6" };
  expect(await read({ limits })).toEqual({
    perDay: network.amount("100000 XMS"),
    left: network.amount("2.5 XMS"),
    perUsdm: 6n * 10n ** 17n,
  });
});

test("a treasury has no limits if they are unset, but not because its node fails", async () => {
  expect(await read({ limits: null })).toBeUndefined();
  await expect(read(new NodeError("out of gas"))).rejects.toThrow("out of gas");
});
