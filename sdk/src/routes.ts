import type { Asset, AssetId } from "./network.js";
import { assetKey } from "./network.js";
import type { PoolResponse } from "./schema/swap.js";

/** The pools of a swap in order, each with the asset that it pays out. */
export type Route = { pool: number; ask: AssetId }[];

/** The contract's limit on the pools of a route. */
const MAX_HOPS = 4;
/** The simulations that fit into one request to the node. */
const MAX_ROUTES = 10;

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
