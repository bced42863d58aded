// The pools' curves, to the base unit as the swap contract computes them.

import { parseUnits } from "../amount.js";
import type { PoolResponse } from "../schema/swap.js";

const BPS = 10_000n;
const MAX_ITERATIONS = 255;

/** A swap between two assets of a pool, before the fee. */
type Curve = { out(amount: bigint): bigint; cost(out: bigint): bigint };

/**
 * What a pool pays for `amount` (exact "pay") or charges for it (exact "get"), with its fee. `offer` and `ask` are
 * positions among its assets. Undefined if it cannot fill the trade.
 */
export function swapIn(
  pool: PoolResponse,
  offer: number,
  ask: number,
  exact: "pay" | "get",
  amount: bigint,
): bigint | undefined {
  const [x, y] = [BigInt(pool.reserves[offer] ?? 0), BigInt(pool.reserves[ask] ?? 0)];
  const kept = BPS - BigInt(pool.fee.total);
  const gross = divideUp(amount * BPS, kept);
  if (x === 0n || y === 0n || (exact === "get" && gross >= y)) return undefined;
  try {
    const curve: Curve =
      "stable" in pool.kind
        ? stable(pool, parseUnits(pool.kind.stable.amplification, 2), offer, ask)
        : { out: (paid) => (y * paid) / (x + paid), cost: (out) => divideUp(x * out, y - out) };
    const result = exact === "pay" ? (curve.out(amount) * kept) / BPS : curve.cost(gross);
    return result > 0n ? result : undefined;
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

/** StableSwap, on balances with 18 decimals. `amplification` is A × 100. Throws `RangeError` without a solution. */
function stable(pool: PoolResponse, amplification: bigint, offer: number, ask: number): Curve {
  const reserves = pool.reserves.map(BigInt);
  const [x = 0n, y = 0n] = [reserves[offer], reserves[ask]];
  const n = BigInt(reserves.length);
  const ann = amplification * n;
  const scale = (at: number) => 10n ** BigInt(18 - (pool.assets[at]?.decimals ?? 0));
  const scaled = (units: bigint[], without?: number) =>
    units.flatMap((each, at) => (at === without ? [] : each * scale(at))).sort((a, b) => Number(a - b));

  const all = scaled(reserves);
  const d = rootAbove(sum(all), (d) => {
    const product = all.reduce((product, each) => (product * d) / (each * n), d) * 100n;
    return ((ann * sum(all) + product * n) * d) / ((ann - 100n) * d + product * (n + 1n));
  });

  /** The reserve at `index` that keeps the invariant when the one at `changed` becomes `units`. */
  const balance = (index: number, changed: number, units: bigint) => {
    const after = reserves.map((each, at) => (at === changed ? units : each));
    const others = scaled(after, index);
    const c = divideUp(others.reduce((c, each) => divideUp(c * d, each * n), d) * d * 100n, ann * n);
    const b = sum(others) + (d * 100n) / ann;
    const root = rootAbove(d, (z) => (z * z + c) / (2n * z + b - d));
    return divideUp(root, scale(index));
  };

  const out = (paid: bigint) => atLeastZero(y - balance(ask, offer, x + paid));
  const cost = (wanted: bigint) => {
    // Both directions round against the trader, so the first result may buy slightly less.
    for (let step = 0, target = wanted; step < MAX_ITERATIONS && target < y; step++) {
      const paid = atLeastZero(balance(offer, ask, y - target) - x);
      const lacking = wanted - out(paid);
      if (lacking <= 0n) return paid;
      target += lacking;
    }
    throw new RangeError("The pool cannot pay this amount.");
  };
  return { out, cost };
}

/** Newton's method, plus one unit. */
function rootAbove(start: bigint, improve: (value: bigint) => bigint): bigint {
  for (let step = 0, value = start; step < MAX_ITERATIONS; step++) {
    const next = improve(value);
    if ((next - value) ** 2n <= 1n) return next + 1n;
    value = next;
  }
  throw new RangeError("The curve does not converge.");
}

const sum = (values: bigint[]): bigint => values.reduce((a, b) => a + b, 0n);
const atLeastZero = (value: bigint): bigint => (value > 0n ? value : 0n);
export const divideUp = (a: bigint, b: bigint): bigint => (a + b - 1n) / b;
