// Ranks the routes through the pools by what they pay.

import { parseUnits } from "../amount.js";
import { type AssetId, assetKey } from "../network.js";
import type { PoolResponse, SwapReceipt } from "../schema/swap.js";
import { swapIn } from "./curve.js";

/** The pools of a swap in order, each with the asset that it pays out. */
export type Route = { pool: number; ask: AssetId }[];

type Goal = { offer: AssetId; ask: AssetId; exact: "pay" | "get"; amount: bigint };
/** `amount`: the proceeds of a sale, or the cost of a purchase. */
type Priced = { route: Route; amount: bigint };
/** A part of a route, with the keys of its assets, the newest first. */
type Path = Priced & { at: AssetId; seen: string[] };

/** The contract's limit on the pools of a route. */
const MAX_HOPS = 4;
/** Avoiding a pool that refuses may cost one part in this many: 5%. */
const DETOUR_DIVISOR = 20n;
/** The paths kept for each asset and length. They are the best, so no number of dust pools can hide a deep one. */
const WIDTH = 8;
const ONE = 10n ** 18n;

const positionIn = (pool: PoolResponse, id: AssetId): number =>
  pool.assets.findIndex(({ asset }) => assetKey(asset) === assetKey(id));

/**
 * The routes to simulate, in order, until the contract accepts one. None is over 5% worse than the best: anyone can
 * create a pool at any price, and a pause must not send trades there. If all of those are paused, returns the best,
 * whose simulation reports the pause.
 */
export function candidates(pools: PoolResponse[], paused: number[], goal: Goal): Priced[] {
  const all = ranked(pools, goal);
  const [usual] = all;
  if (usual === undefined) return [];
  const open = pools.filter(({ pool }) => !paused.includes(pool));
  const near = (paused.length === 0 ? all : ranked(open, goal)).filter(
    (each) => worseBy(goal, each, usual) <= usual.amount / DETOUR_DIVISOR,
  );
  return near.length > 0 ? near : [usual];
}

const worseBy = ({ exact }: Goal, a: Priced, b: Priced): bigint =>
  exact === "pay" ? b.amount - a.amount : a.amount - b.amount;

/** The best routes that use no pool or asset twice. Of equal ones, the shorter comes first. */
function ranked(pools: PoolResponse[], goal: Goal): Priced[] {
  // For purchases, the search starts at the end.
  const [from, to] = goal.exact === "pay" ? [goal.offer, goal.ask] : [goal.ask, goal.offer];
  const bestFirst = (a: Priced, b: Priced) => Number(worseBy(goal, a, b));
  const found: Priced[] = [];
  let paths: Path[] = [{ route: [], amount: goal.amount, at: from, seen: [assetKey(from)] }];
  for (let hops = 0; hops < MAX_HOPS; hops++) {
    const longer = paths.flatMap((path) => pools.flatMap((pool) => extended(path, pool, goal)));
    const kept = new Map<string, number>();
    paths = [];
    for (const path of longer.sort(bestFirst)) {
      const key = assetKey(path.at);
      const count = kept.get(key) ?? 0;
      kept.set(key, count + 1);
      if (count < WIDTH) (key === assetKey(to) ? found : paths).push(path);
    }
  }
  return found.sort(bestFirst).slice(0, WIDTH);
}

function extended(path: Path, pool: PoolResponse, { exact }: Goal): Path[] {
  const here = positionIn(pool, path.at);
  if (here < 0 || path.route.some((hop) => hop.pool === pool.pool)) return [];
  return pool.assets.flatMap(({ asset }, there) => {
    if (path.seen.includes(assetKey(asset))) return [];
    const [amount, route] =
      exact === "pay"
        ? [swapIn(pool, here, there, exact, path.amount), [...path.route, { pool: pool.pool, ask: asset }]]
        : [swapIn(pool, there, here, exact, path.amount), [{ pool: pool.pool, ask: path.at }, ...path.route]];
    return amount === undefined ? [] : { route, amount, at: asset, seen: [assetKey(asset), ...path.seen] };
  });
}

/** The basis points that a swap loses by moving the prices, without fees. Undefined if a pool has no price. */
export function priceImpact(pools: PoolResponse[], { hops }: SwapReceipt): bigint | undefined {
  let left = ONE;
  for (const hop of hops) {
    const pool = pools.find((each) => each.pool === hop.pool);
    if (!pool?.prices.length) return undefined;
    // Amounts are rounded down, which must not count as impact.
    const gross = BigInt(hop.ask.amount) + BigInt(hop.fee) + 1n;
    const fair = BigInt(hop.offer.amount) * perBase(pool, hop.ask.asset);
    left = (left * gross * perBase(pool, hop.offer.asset)) / fair;
  }
  return left < ONE ? ((ONE - left) * 10_000n) / ONE : 0n;
}

/** The spot price of a pool's first asset, in 10^-18 base units of this one. */
function perBase(pool: PoolResponse, id: AssetId): bigint {
  const at = positionIn(pool, id);
  return parseUnits(pool.prices[at - 1]?.low ?? "1", 18 + (pool.assets[at]?.decimals ?? 0));
}
