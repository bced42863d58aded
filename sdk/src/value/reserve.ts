// The limits on the XMS that leaves the treasury's reserve. They count XMS, so no price can widen them.

import { type AssetAmount, parseUnits } from "../amount.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";

export type ReserveLimits = {
  /** The most that redemptions and the queue pay at once, and again each day. */
  perDay: AssetAmount;
  /** What is left of `perDay` now. */
  left: AssetAmount;
  /** The most that an exit pays per USDM for a shortfall, in 10^-18 XMS. */
  perUsdm: bigint;
};

export async function queryReserveLimits(
  chain: Querier,
  network: Network,
): Promise<ReserveLimits | undefined> {
  const { limits } = await chain.query(network.query("treasury", { reserve_limits: {} }));
  if (!limits) return undefined;
  const { per_day, per_usdm } = limits;
  const xms = (amount: string) => ({ asset: network.asset("XMS"), amount: BigInt(amount) });
  return { perDay: xms(per_day.capacity), left: xms(per_day.level), perUsdm: parseUnits(per_usdm, 18) };
}
