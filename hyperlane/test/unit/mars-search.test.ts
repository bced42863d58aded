import assert from "node:assert/strict";
import { it } from "node:test";
import type { Mars } from "mars-sdk";
import { transactionsWith } from "../../src/mars-search.ts";

/** Searches a node that has a transaction at each of these heights, and counts those that it loads. */
async function search(
  heights: number[],
  latest: number,
  after?: bigint,
): Promise<{ found: unknown[]; loaded: number }> {
  let loaded = 0;
  async function call(method: string, { query = "", page = "1", per_page = "30" } = {}): Promise<object> {
    if (method === "status") return { node_info: {}, sync_info: { latest_block_height: latest } };
    const [, low, high = Infinity] = /height>(\d+)(?:.*<=(\d+))?/.exec(query) ?? [];
    const all = heights.filter((height) => height > Number(low) && height <= Number(high));
    loaded += all.length;
    const end = Number(page) * Number(per_page);
    return { txs: all.slice(end - Number(per_page), end), total_count: `${all.length}` };
  }
  const mars = { rpc: { call }, network: { address: () => "mars1hyperlane" } } as unknown as Mars;
  const found = await transactionsWith(mars, "mars_route_sent", after);
  return { found, loaded };
}

it("reads a long history completely, and makes the node load it only twice", async () => {
  const heights = Array.from({ length: 10_000 }, (_, at) => 500 * (at + 1));
  assert.deepEqual(await search(heights, 5_000_000), { found: heights, loaded: 20_000 });
});

it("finds all of a block that fills several pages, and what is newer than the node's status", async () => {
  const heights = [4, ...Array<number>(250).fill(7), 9, 11];
  assert.deepEqual((await search([3, ...heights], 9, 3n)).found, heights);
});
