import { expect, test } from "vitest";

import vectors from "../../tests/vectors/routes.json" with { type: "json" };
import type { PoolResponse, SwapReceipt } from "../src/schema/swap.js";
import { candidates, priceImpact } from "../src/trade/router.js";

/** The amplification, which is 0 for a constant product, and the denom, decimals and reserve of each asset. */
type Listed = [number, [string, number, string][]];

const pool = ([amplification, assets]: Listed, at: number) =>
  ({
    pool: at + 1,
    kind: amplification ? { stable: { amplification: `${amplification}` } } : { constant_product: {} },
    fee: { total: amplification ? 4 : 30 },
    assets: assets.map(([native, decimals]) => ({ asset: { native }, decimals })),
    reserves: assets.map(([, , reserve]) => reserve),
  }) as PoolResponse;

function chosen(pools: Listed[], paused: number[], from: string, to: string, sells: boolean, amount: bigint) {
  const goal = {
    offer: { native: from },
    ask: { native: to },
    exact: sells ? "pay" : "get",
    amount,
  } as const;
  const [best] = candidates(pools.map(pool), paused, goal);
  return best
    ? [...best.route.map((hop) => `${hop.pool}>${Object.values(hop.ask)}`), best.amount].join(" ")
    : "none";
}

test.each(vectors.routes)("$name", ({ pools, paused, trades }) => {
  for (const [exact, amount = "", expected] of trades) {
    expect(chosen(pools as Listed[], paused, "a", "z", exact === "pay", BigInt(amount))).toBe(expected);
  }
});

test.each(vectors.impacts)("$name", ({ offered, gross, impact }) => {
  const assets = ["xms", "usdc"].map((denom): Listed[1][number] => [denom, 6, "1"]);
  const priced = { ...pool([0, assets], 0), prices: [{ low: "0.25", high: "0.25" }] };
  const amount = (native: string, amount: string) => ({ asset: { native }, amount });
  const hop = { pool: 1, offer: amount("usdc", offered), ask: amount("xms", gross), fee: "0" };
  expect(priceImpact([priced], { hops: [hop] } as SwapReceipt)).toBe(BigInt(impact));
});

// Draws the same numbers, in the same order, as mars-client's `route/tests.rs`.
test("random pools give the same routes as in Rust", () => {
  let state = 1;
  const draw = (below: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
  const decimals = (asset: number) => [6, 6, 18, 8, 6, 6][asset] ?? 0;
  const units = (asset: number, digits: number, size: number) =>
    BigInt(size) * 10n ** BigInt(decimals(asset) + digits - 6);
  const denom = (asset: number) => "abcdef".charAt(asset);
  const found = vectors.random.map(() => {
    const pools = Array.from({ length: 4 + draw(20) }, (): Listed => {
      const [amplification = 0, first, digits] = [[0, 0, 0, 10, 100][draw(5)], draw(6), draw(11)];
      const steps = amplification === 0 ? [0, 1 + draw(5)] : [0, 1, 2, 3].slice(0, 2 + draw(3));
      const assets = steps.map((step) => (first + step) % 6);
      return [
        amplification,
        assets.map((at) => [denom(at), decimals(at), `${units(at, digits, 950 + draw(100))}`]),
      ];
    });
    const [paused, offer] = [draw(12), draw(6)];
    const [ask, sells] = [(offer + 1 + draw(5)) % 6, draw(2) === 0];
    return chosen(
      pools,
      [paused],
      denom(offer),
      denom(ask),
      sells,
      units(sells ? offer : ask, draw(9), 1 + draw(999)),
    );
  });
  expect(found).toEqual(vectors.random);
});
