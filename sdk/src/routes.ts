// For programs that choose a route themselves. `quoteSwap` does it for them.

import { type Asset, assetKey } from "./network.js";
import type { PoolResponse } from "./schema/swap.js";
import { swapIn } from "./trade/curve.js";
import { DETOUR_DIVISOR, MAX_HOPS, positionIn, type Route } from "./trade/router.js";

export type { Route };

/** The simulations that fit into one request to the node. */
const MAX_ROUTES = 10;

/**
 * The ten shortest routes from one asset to another that use no pool twice.
 * @deprecated Dust pools can crowd out the route that pays most. Use `quoteSwap`.
 */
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
    const next = pool && swapIn(pool, positionIn(pool, hop.offer), positionIn(pool, hop.ask), exact, units);
    if (next === undefined) return undefined;
    units = next;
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
