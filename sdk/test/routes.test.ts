import { expect, test } from "vitest";
import { routes } from "../src/routes.js";
import type { PoolResponse } from "../src/schema/swap.js";
import { network } from "./network.js";

const pool = (id: number, symbols: string[], opened: number | null = 1) =>
  ({
    pool: id,
    opened,
    assets: symbols.map((symbol) => ({ asset: network.asset(symbol).id, decimals: 6 })),
  }) as unknown as PoolResponse;

const ids = (pools: PoolResponse[], from: string, to: string) =>
  routes(pools, network.asset(from), network.asset(to)).map((route) =>
    route.map((hop) => hop.pool).join("-"),
  );

test("all ways without passing a pool twice, the shortest first", () => {
  const pools = [pool(1, ["XMS", "USDC"]), pool(2, ["USDM", "USDC"]), pool(3, ["XMS", "USDM"])];
  expect(ids(pools, "USDM", "XMS")).toEqual(["3", "2-1"]);
  expect(ids(pools, "USDM", "BTC")).toEqual([]);
  expect(ids(pools, "USDM", "USDM")).toEqual([]);
});

test("an empty pool is no way, and four pools are the most", () => {
  expect(ids([pool(1, ["USDM", "USDC"], null)], "USDM", "USDC")).toEqual([]);
  const chain = [pool(1, ["USDM", "USDC"]), pool(2, ["USDC", "BTC"]), pool(3, ["BTC", "MARS"])];
  expect(ids([...chain, pool(4, ["MARS", "XMS"])], "USDM", "XMS")).toEqual(["1-2-3-4"]);
  const five = [pool(4, ["MARS", "XMS"]), pool(5, ["USDM", "USDC"])];
  expect(ids([...chain, ...five], "USDM", "XMS")).toEqual(["1-2-3-4", "5-2-3-4"]);
});
