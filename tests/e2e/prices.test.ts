// Runs tests/vectors/prices.json through every command and function that quotes a trade.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { MAX_LOSS } from "mars-sdk";

import { enterStageTwo, feed, mars, marsd, result, revertAfter } from "./mainnet.ts";
import { type Purpose, type Quoter, quoters, type Request } from "./quoters.ts";

type Appraisal = [least: number, most: number, ...warnings: string[]];
type Trade = {
  pays: string;
  wants: string;
  ways: Record<string, Appraisal>;
  forfeiting?: Appraisal;
  by_default?: Partial<Record<Purpose, string | null>>;
};
type Market = { name: string; stage?: 2; setup: string[]; trades: Trade[] };

const file = new URL("../../vectors/prices.json", import.meta.url);
const { markets }: { markets: Market[] } = JSON.parse(readFileSync(file, "utf8"));
const hasDeclined = new Set<string>();

async function check({ name, ways, defaults, quote }: Quoter, trade: Trade, request: Request): Promise<void> {
  const best = Object.keys(trade.ways).find((way) => ways(request).includes(way));
  if (best === undefined) return;
  const appraisal = (way: string): Appraisal =>
    (way === "exit" && /gateway/i.test(name) && trade.forfeiting) || (trade.ways[way] ?? assert.fail(way));

  async function takes(way: string | null, maxLoss?: number): Promise<number> {
    const found = await quote(request, maxLoss);
    const loss = Number(found?.loss);
    const what = `${name}, ${trade.pays} for ${trade.wants}, limit ${maxLoss}: loses ${loss}, warns ${found?.warnings}`;
    assert.equal(found === undefined, way === null, what);
    if (way === null) return loss;
    const [least, most, ...warnings] = appraisal(way);
    assert.deepEqual(found?.warnings, warnings, what);
    // As released, this command's `loss` is null while a price is missing.
    if (name === "marsd tx treasury exit" && warnings.includes("unpriced")) return least;
    assert(least <= loss && loss <= most, what);
    return loss;
  }

  const [least, most] = appraisal(best);
  const usual = trade.by_default?.[defaults];
  await takes(usual !== undefined ? usual : least > MAX_LOSS && defaults !== "exit" ? null : best);
  const loss = await takes(best, most);
  if (least === 0) return;
  await takes(null, loss - 1);
  hasDeclined.add(name);
}

await marsd("tx payments open Cafe --till voter --from staker");
await marsd("dev set-balance minter 20BTC");
await marsd("tx token send minter 9000XMS --from deployer");

for (const { name, stage, setup, trades } of markets) {
  test(name, async (t) => {
    await revertAfter(t);
    if (stage === 2) await enterStageTwo();
    for (const line of setup)
      await (line.startsWith("feed ") ? feed(line.slice("feed ".length)) : marsd(line));
    const { link } = await result<{ link: string }>("invoice 1000USDM --merchant 1 --id A-1 --till voter");
    for (const trade of trades) {
      const request = { ...trade, symbol: mars.network.amount(trade.pays).asset.symbol, link };
      for (const quoter of quoters) await check(quoter, trade, request);
    }
  });
}

test("the vectors reach the limit of every command and function", () => {
  assert.deepEqual([...hasDeclined].sort(), quoters.map(({ name }) => name).sort());
});
