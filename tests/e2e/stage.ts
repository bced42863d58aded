// What tests need on a chain before they start. Each function looks at the chain first, so it works on a new
// deployment and after any other file.

import * as chain from "./chain.ts";
import { moveTo, skipEpochsUntil } from "./clock.ts";
import { decide } from "./dao.ts";
import { output } from "./marsd.ts";
import * as protocol from "./protocol.ts";

const coin: protocol.Asset = { native: chain.feeDenom };
const feeders = ["staker", "voter", "keeper"] as const;

/** The coin for which no keeper reports a price, its cap in the treasury, and the seconds until a price expires. */
export const unfed = { asset: coin, denom: chain.feeDenom, cap: 5_000_000n, maxAge: 120 } as const;

/**
 * Lets the MarsDAO change these settings:
 *
 * - The ceiling of USDM does not grow, so the supply cap is constant. The mint limit is far above the cap, so
 *   each of the two can be tested separately.
 * - MARS becomes an asset of the treasury, with a small cap and no price yet.
 */
export async function withTestSettings(): Promise<void> {
  if ((await protocol.assets()).some((entry) => protocol.same(entry.asset, coin))) return;
  const { params } = await protocol.config();
  const still = {
    ...params,
    ceiling: { ...params.ceiling, day_growth: 10_000 },
    mint_limit: { ...params.mint_limit, floor: "10000000000000" },
  };
  const rules = { max_age: unfed.maxAge, deviation: 200, min_fresh: 3 };
  const source = { feeders: { feeders: feeders.map(chain.address), rules } };
  const register = { asset: coin, level: "layer_one", decimals: 6, cap: String(unfed.cap) };
  await decide(
    "Set the limits for the tests",
    { contractAddress: protocol.treasury, msg: { update_params: { params: still } } },
    { contractAddress: protocol.oracle, msg: { set_source: { asset: coin, source } } },
    { contractAddress: protocol.treasury, msg: { register_asset: register } },
  );
}

/** Reports a price of $1 for the unfed coin, once. It needs the test settings. */
export async function reportUnfedPrice(): Promise<void> {
  await Promise.all(
    feeders.map(async (feeder) => {
      const client = await chain.connect(feeder);
      const report = { asset: coin, price: "1", time: await chain.now() };
      await client.execute(
        chain.address(feeder),
        protocol.oracle,
        { feed: { reports: [report] } },
        chain.gasFactor,
      );
      client.disconnect();
    }),
  );
  await chain.eventually(
    "the price of the unfed coin",
    async () => (await protocol.price(coin)).price !== null,
  );
}

/** Mints the USDM that an account lacks to hold `amount`, in base units. */
export async function withUsdm(role: chain.Role, amount: bigint): Promise<void> {
  const missing = amount - (await chain.tokens(chain.address(role), protocol.usdm));
  if (missing > 0n) await output("tx", "treasury", "mint", `${missing}uusdc`, "--from", role);
}

/** Skips epochs until more than `amount` can be redeemed. */
export async function withBudget(amount: bigint): Promise<void> {
  await skipEpochsUntil(
    "a redemption budget",
    async () => BigInt((await protocol.epoch()).epoch_budget.level) > amount,
  );
}

/** Lets the MarsDAO create a drop of 200 free membership tokens. */
export async function createDrop(): Promise<void> {
  const drop = {
    class: "captain",
    name: "Captain",
    text: "",
    art: "<svg/>",
    supply: 200,
    price: null,
    list: null,
    open: { start: 0, limit: 100 },
    end: 4_000_000_000,
  };
  await decide("A drop of captains", {
    contractAddress: protocol.membership,
    msg: { create_drop: { drop } },
  });
}

/** Skips to the time from which genesis and the sale accept payments. */
export async function withOpenLaunch(): Promise<void> {
  for (const { address } of [chain.contracts.genesis, chain.contracts.sale]) {
    const { terms } = await chain.reader.queryContractSmart(address, { config: {} });
    await moveTo(terms.start);
  }
}
