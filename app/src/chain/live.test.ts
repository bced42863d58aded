import { expect, test } from "vitest";
import { network } from "../test/network";
import { connectTo, responseAt, statusAt } from "../test/node";
import type { Live } from "./live";

const question = network.query("staking", { pool: {} });
const ask = (live: Live) => live.cache.fetchQuery({ ...live.watched(question), staleTime: 0 });

test("a node that lags does not bring an earlier value back", async () => {
  const tips = [9, 4];
  const live = connectTo({
    status: () => statusAt(9),
    abci_query: ({ height = tips.shift() }) => responseAt(Number(height), `of block ${height}`),
  });
  await ask(live);
  expect(await ask(live)).toEqual({ value: "of block 9", height: 9 });
});

test.each([
  ["live", 5, "first"],
  ["stalled", 90, "second"],
])("the connection is %s if the newest block is %i seconds old", async (connection, age, address) => {
  const live = connectTo({
    status: () => statusAt(9, { time: Date.now() / 1000 - age }),
    abci_query: () => responseAt(9, 1),
  });
  await ask(live);
  expect([live.connection, live.rpc.address]).toEqual([connection, address]);
});

test("nothing is shown from a node of another chain", async () => {
  const live = connectTo({
    status: () => statusAt(9, { chainId: "other-1" }),
    abci_query: () => responseAt(9, 1),
  });
  expect(await ask(live)).toEqual({ error: "Wrong chain" });
});
