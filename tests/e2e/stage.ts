// Settings that the tests need on a new deployment, made by the MarsDAO:
//
// - The ceiling of USDM does not grow, so that the supply cap is constant. The mint limit is far above it, so that each
//   of the two can be tested separately. Afterwards, the limits are restored.
// - MARS becomes an asset of the treasury with a small cap. Its price is reported once, and then expires.

import * as chain from "./chain.ts";
import { decide } from "./dao.ts";
import * as protocol from "./protocol.ts";

const coin: protocol.Asset = { native: chain.feeDenom };
const feeders = ["staker", "voter", "keeper"] as const;

/** The coin whose price expires, and its cap in the treasury. */
export const unfed = { asset: coin, denom: chain.feeDenom, cap: 5_000_000n } as const;

const limits = (params: object) => ({ contractAddress: protocol.treasury, msg: { update_params: { params } } });

/** Changes the settings, and returns the previous ones. */
async function changeSettings(): Promise<object> {
  const { params } = await protocol.config();
  const still = {
    ...params,
    ceiling: { ...params.ceiling, day_growth: 10_000 },
    mint_limit: { ...params.mint_limit, floor: "10000000000000" },
  };
  const rules = { max_age: 120, deviation: 200, memory: 600, min_fresh: 3 };
  const source = { feeders: { feeders: feeders.map(chain.address), rules } };
  const register = { asset: coin, level: "layer_one", decimals: 6, cap: String(unfed.cap) };
  const listed = (await protocol.assets()).some((entry) => protocol.same(entry.asset, coin));
  const list = [
    { contractAddress: protocol.oracle, msg: { set_source: { asset: coin, source } } },
    { contractAddress: protocol.treasury, msg: { register_asset: register } },
  ];
  await decide("Set the limits for the tests", limits(still), ...(listed ? [] : list));

  // Its feeders report a price of $1 once.
  await Promise.all(feeders.map(async (feeder) => {
    const client = await chain.connect(feeder);
    const report = { asset: coin, price: "1", time: await chain.now() };
    await client.execute(chain.address(feeder), protocol.oracle, { feed: { reports: [report] } }, "auto");
    client.disconnect();
  }));
  return params;
}

let previous: Promise<object> | undefined;

/** Changes the settings, once. */
export async function withTestSettings(): Promise<void> {
  await (previous ??= changeSettings());
}

/** Restores the settings. */
export async function restoreSettings(): Promise<void> {
  if (previous !== undefined) await decide("Restore the limits", limits(await previous));
}
