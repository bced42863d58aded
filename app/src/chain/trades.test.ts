import type { PoolResponse } from "mars-sdk/schema/swap";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { connectTo, statusAt } from "../test/node";
import { tradesOf } from "./trades";

const pool = { pool: 1, opened: 500, lp_supply: "100" } as PoolResponse;
const event = (name: string, attributes: Record<string, string>) => ({
  type: `wasm-${name}`,
  attributes: Object.entries({ pool: "1", ...attributes }).map(([key, value]) => ({ key, value })),
});
const hop = (_contract_address: string) =>
  event("mars_hop", { _contract_address, fee: "30", protocol_fee: "5" });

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
  const { recent, seconds } = await tradesOf(live, network, pool);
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
  const { recent, seconds } = await tradesOf(live, network, pool);
  expect([recent.length, seconds]).toEqual([72, 86_400]);
  expect(read).toBeLessThan(90);
});

const withdrawal = (height: number, lp: string, lp_supply: string, _contract_address = "mars1swap") => ({
  height,
  tx_result: { events: [event("mars_liquidity_removed", { _contract_address, lp, lp_supply })] },
});

test.each([
  ["no withdrawal", [], 100n],
  ["several withdrawals", [withdrawal(1_900, "50", "100"), withdrawal(1_800, "400", "100")], 500n],
  ["a withdrawal yesterday", [withdrawal(1_100, "400", "100")], 100n],
  ["a stranger's event", [withdrawal(1_900, "400", "100", "mars1stranger")], 100n],
  [
    "too many withdrawals",
    Array.from({ length: 100 }, (_, at) => withdrawal(2_000 - at, "1", "100")),
    undefined,
  ],
])("the day's largest supply after %s", async (_, withdrawals, peak) => {
  const live = connectTo({
    status: () => statusAt(2_000),
    tx_search: ({ query }) => ({ txs: query?.startsWith("wasm-mars_hop") ? [] : withdrawals }),
  });
  expect(await tradesOf(live, network, pool)).toMatchObject({ peakSupply: peak, seconds: 86_400 });
});
