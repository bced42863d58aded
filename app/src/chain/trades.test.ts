import type { PoolResponse } from "mars-sdk/schema/swap";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { connectTo, statusAt } from "../test/node";
import { tradesOf } from "./trades";

const hop = (_contract_address: string) => ({
  type: "wasm-mars_hop",
  attributes: Object.entries({ _contract_address, pool: "1", fee: "30", protocol_fee: "5" }).map(
    ([key, value]) => ({ key, value }),
  ),
});

test.each([
  ["a day", [2_000, 1_200, 1_100], 1, 2, 86_400],
  ["what a pruned node has", [2_000, 1_950], 1_900, 2, 10_000],
  ["what one response holds", Array.from({ length: 100 }, (_, at) => 2_000 - at), 1, 99, 9_900],
])("recent trades cover %s", async (_, heights, earliest, count, period) => {
  const txs = heights.map((height) => ({
    height,
    tx_result: { events: [hop("mars1swap"), hop("mars1stranger")] },
  }));
  const live = connectTo({ status: () => statusAt(2_000, { earliest }), tx_search: () => ({ txs }) });
  const { recent, seconds } = await tradesOf(live, network, { pool: 1, opened: 500 } as PoolResponse);
  expect([recent.length, seconds, recent[0]?.kept.amount]).toEqual([count, period, 25n]);
});

test.each([2_000, 20_000, 2_000_000])("of %i blocks, the node reads about a day's trades", async (tip) => {
  let read = 0;
  const live = connectTo({
    status: () => statusAt(tip),
    tx_search({ query = "" }) {
      // Every twelfth block has a trade, which makes 72 a day.
      read = Math.ceil((tip - Number(query.split("tx.height>")[1] ?? 0)) / 12);
      const heights = Array.from({ length: Math.min(read, 100) }, (_, at) => tip - 12 * at);
      return { txs: heights.map((height) => ({ height, tx_result: { events: [hop("mars1swap")] } })) };
    },
  });
  const { recent, seconds } = await tradesOf(live, network, { pool: 1, opened: 500 } as PoolResponse);
  expect([recent.length, seconds]).toEqual([72, 86_400]);
  expect(read).toBeLessThan(90);
});
