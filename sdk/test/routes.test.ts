import { expect, test } from "vitest";
import { blockingPause, estimateRoute, routes } from "../src/routes.js";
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

const funded = (id: number, symbols: string[], reserves: number[]) =>
  ({
    ...pool(id, symbols),
    reserves: reserves.map(String),
    fee: { total: 30 },
    kind: { constant_product: {} },
    prices: [],
  }) as unknown as PoolResponse;
const deep = funded(1, ["BTC", "USDC"], [1e9, 6e11]);

function estimate(pools: PoolResponse[], to: string, exact: "pay" | "get", amount: bigint) {
  const btc = network.asset("BTC");
  return estimateRoute(pools, btc, routes(pools, btc, network.asset(to))[0] ?? [], exact, amount);
}

test("an estimate follows the curve and the fee, in both directions", () => {
  expect(estimate([deep], "USDC", "pay", 1_000_000n)).toBe(597_602_397n);
  expect(estimate([deep], "USDC", "get", 597_602_397n)).toBe(1_000_000n);
});

test("a dust pool with an attractive price does not inflate a paused route", () => {
  const pools = [deep, funded(2, ["USDC", "USDM"], [10, 1e6])];
  expect(estimate(pools, "USDM", "pay", 1_000_000n)).toBeLessThan(1_000_000n);
  expect(estimate(pools, "USDM", "get", 500_000_000n)).toBeUndefined();
});

test.each([
  ["pay", 95n, false],
  ["pay", 94n, true],
  ["pay", 200n, false],
  ["get", 105n, false],
  ["get", 106n, true],
  ["get", 50n, false],
] as const)("a detour may cost a twentieth: exact %s, %s instead of 100", (exact, found, blocked) => {
  expect(blockingPause([{}, { ifUnpaused: 100n }], exact, found) !== undefined).toBe(blocked);
});
