import { expect, test } from "vitest";
import { connectTo } from "../test/node";
import { Feed } from "./feed";

test("searches merge without gaps, and nothing is downloaded twice while the page is idle", async () => {
  let [tip, downloaded] = [200, 0];
  const down = (count: number) => Array.from({ length: count }, (_, at) => tip - at);
  const live = connectTo({
    tx_search({ query = "", page, per_page }) {
      const [name, after = 0] = query.split(" AND tx.height>");
      const all = down(tip).filter(
        (height) => (height % 7 === 0) === (name === "wasm.to='rare'") && height > Number(after),
      );
      const txs = all.splice((Number(page) - 1) * Number(per_page), Number(per_page));
      downloaded += txs.length;
      return { txs: txs.map((height) => ({ height, hash: height, tx_result: { code: 0 } })) };
    },
  });
  const feed = new Feed(live, ["wasm.to='rare'", "wasm.to='common'"]);
  const read = async (count: number) => {
    live.block = { height: tip, time: 0 };
    downloaded = 0;
    expect((await feed.read(count)).transactions.map(({ height }) => height)).toEqual(down(count));
    return downloaded;
  };
  expect(await read(20)).toBe(30);
  tip += 2;
  expect(await read(20)).toBe(2);
  tip += 35;
  await read(60);
  await read(tip);
});

test("unwanted transactions do not count, and a flood of them is not read to its end", async () => {
  let pages = 0;
  const live = connectTo({
    tx_search({ page }) {
      pages++;
      const heights = Array.from({ length: 10 }, (_, at) => 1010 - 10 * Number(page) - at);
      return { txs: heights.map((height) => ({ height, hash: height, tx_result: { code: 0 } })) };
    },
  });
  const below = (top: number) =>
    new Feed(live, ["wasm.to='you'"]).read(2, ({ height }) => Number(height) < top);
  expect(await below(5)).toEqual({ transactions: [], more: true });
  expect(pages).toBe(2);
  expect((await below(986)).transactions.map(({ height }) => height)).toEqual([985, 984]);
});
