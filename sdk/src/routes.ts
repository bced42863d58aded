import type { Asset, AssetId } from "./network.js";
import { assetKey } from "./network.js";
import type { PoolResponse } from "./schema/swap.js";

/** The pools of a swap in order, each with the asset that it pays out. */
export type Route = { pool: number; ask: AssetId }[];

/** The contract's limit on the pools of a route. */
const MAX_HOPS = 4;
/** The simulations that fit into one request to the node. */
const MAX_ROUTES = 10;
/** Avoiding a paused pool may cost one part in this many: 5%. */
const DETOUR_DIVISOR = 20n;

/** Every route from one asset to another that uses no pool twice; the shortest first. */
export function routes(pools: PoolResponse[], from: Asset, to: Asset): Route[] {
  const found: Route[] = [];
  const go = (at: string, route: Route) => {
    if (at === to.key) {
      found.push(route);
      return;
    }
    if (route.length === MAX_HOPS) return;
    for (const pool of pools) {
      const open = pool.opened != null && !route.some((hop) => hop.pool === pool.pool);
      if (!open || !pool.assets.some((each) => assetKey(each.asset) === at)) continue;
      for (const { asset } of pool.assets) {
        if (assetKey(asset) !== at) go(assetKey(asset), [...route, { pool: pool.pool, ask: asset }]);
      }
    }
  };
  if (from.key !== to.key) go(from.key, []);
  return found.sort((a, b) => a.length - b.length).slice(0, MAX_ROUTES);
}

/**
 * What a route would pay for `amount` (exact "pay") or charge for it (exact "get"), for paused routes, which the
 * contract does not simulate. Undefined if the pools cannot fill the trade.
 */
export function estimateRoute(
  pools: PoolResponse[],
  from: Asset,
  route: Route,
  exact: "pay" | "get",
  amount: bigint,
): bigint | undefined {
  const hops = route.map((hop, at) => ({ ...hop, offer: route[at - 1]?.ask ?? from.id }));
  let units = amount;
  for (const hop of exact === "pay" ? hops : hops.reverse()) {
    const pool = pools.find((each) => each.pool === hop.pool);
    if (pool === undefined) return undefined;
    const [offer, ask] = [holding(pool, hop.offer), holding(pool, hop.ask)];
    // Depth counts in the pools that anyone can create, so that a dust pool yields dust whatever its price.
    // Stable pools, which only the DAO creates, are taken at their spot price.
    const stable = "stable" in pool.kind;
    const [x, y] = stable ? [offer.perBase, ask.perBase] : [offer.reserve, ask.reserve];
    if (x === 0n || y === 0n) return undefined;
    const kept = 10_000n - BigInt(pool.fee.total);
    if (exact === "pay") {
      const gross = (units * y) / (stable ? x : x + units);
      units = ((gross < ask.reserve ? gross : ask.reserve) * kept) / 10_000n;
    } else {
      const gross = divideUp(units * 10_000n, kept);
      if (gross >= ask.reserve) return undefined;
      units = divideUp(gross * x, stable ? y : y - gross);
    }
  }
  return units;
}

/**
 * The paused route, if any, against whose estimate the best open route's amount, `found`, is over 5% worse. Report
 * its pause instead of trading: anyone can create a pool at any price, and a pause must not send trades there.
 */
export function blockingPause<T extends { ifUnpaused?: bigint | undefined }>(
  tried: (T | undefined)[],
  exact: "pay" | "get",
  found: bigint,
): T | undefined {
  return tried.find((each) => {
    const usual = each?.ifUnpaused;
    return usual !== undefined && (exact === "pay" ? usual - found : found - usual) > usual / DETOUR_DIVISOR;
  });
}

const divideUp = (a: bigint, b: bigint) => (a + b - 1n) / b;

/** A pool's reserve of an asset, and the spot price of its base asset in 10^-18 base units of that asset. */
function holding(pool: PoolResponse, id: AssetId) {
  const at = pool.assets.findIndex(({ asset }) => assetKey(asset) === assetKey(id));
  const [whole, fraction = ""] = (at === 0 ? "1" : (pool.prices[at - 1]?.low ?? "0")).split(".");
  return {
    reserve: BigInt(pool.reserves[at] ?? 0),
    perBase: BigInt(whole + fraction.padEnd(18 + (pool.assets[at]?.decimals ?? 0), "0")),
  };
}
