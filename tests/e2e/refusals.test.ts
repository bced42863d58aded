// All reasons for which the treasury rejects a mint.

import assert from "node:assert/strict";
import { before, describe, test } from "node:test";

import { refusedEverywhere, tradeRefusedEverywhere } from "./attempts.ts";
import * as chain from "./chain.ts";
import { skipEpochsUntil } from "./clock.ts";
import { decide } from "./dao.ts";
import { output } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { reportUnfedPrice, unfed, withTestSettings, withUsdm } from "./stage.ts";

const mint = (amount: string) => ({ name: "mint", amount }) as const;
const usd = (amount: bigint) => `${amount}uusdc`;

/** A raw mint message, for funds that `marsd tx treasury mint` would never send. */
const mintWith = async (...funds: string[]) => {
  const msg = JSON.stringify({
    mint: { min_out: "1", deadline: (await chain.now()) + 600, recipient: null },
  });
  return ["wasm", "execute", "treasury", msg, ...(funds.length > 0 ? ["--amount", funds.join(",")] : [])];
};

describe("the treasury rejects minting", () => {
  before(withTestSettings);

  test("for gold assets above 15 % of all assets", async () => {
    const { external, external_low } = await protocol.solvency();
    const room = (3n * BigInt(external_low) - 20n * BigInt(external.gold)) / 17n;
    const { price } = await protocol.price({ native: "sats" });
    assert(price, "BTC has a price");
    const value = (500_000_000n * protocol.atomics(price.band.low)) / 10n ** 20n;
    await tradeRefusedEverywhere("minter", mint("5BTC"), {
      code: "class_limit",
      value: String(value),
      limit: String(room),
    });
  });

  test("above the cap of the asset", async () => {
    await reportUnfedPrice();
    const held = await protocol.held(unfed.asset);
    const amount = unfed.cap - held + 1n;
    const expected = { code: "asset_cap", value: String(held + amount), limit: String(unfed.cap) } as const;
    await tradeRefusedEverywhere("minter", mint(`${amount}${unfed.denom}`), expected);
  });

  test("above the daily mint limit", async () => {
    const { level, capacity } = (await protocol.epoch()).mint_limit;
    const amount = 9_000_000_000_000n;
    const limit: [bigint, bigint] = [BigInt(level), BigInt(capacity)];
    await tradeRefusedEverywhere("minter", mint(usd(amount)), {
      code: "mint_limit",
      value: String(amount),
      limit,
    });
  });

  test("above the supply cap", async () => {
    const { user_owned, cap_user, room } = await skipEpochsUntil("a mint limit above the cap", async () => {
      const epoch = await protocol.epoch();
      return BigInt(epoch.mint_limit.level) > BigInt(epoch.room) && epoch;
    });
    const amount = BigInt(room) + 1n;
    const value = String(BigInt(user_owned) + amount);
    await tradeRefusedEverywhere("minter", mint(usd(amount)), { code: "supply_cap", value, limit: cap_user });
  });

  test("after the deadline", async () => {
    const now = await chain.now();
    const deadline = now - 1;
    const value: [bigint, bigint] = [BigInt(now), BigInt(now) + 600n];
    await tradeRefusedEverywhere(
      "minter",
      { ...mint("100USDC"), deadline },
      {
        code: "deadline_passed",
        value,
        limit: String(deadline),
      },
    );
  });

  test("for less than the caller's minimum", async () => {
    const trade = { ...mint("100USDC"), min_out: "100000001" };
    await tradeRefusedEverywhere("minter", trade, {
      code: "min_out",
      value: "100000000",
      limit: "100000001",
    });
  });

  test("with two coins, and without coins", async () => {
    const limit = "one coin of a listed denom";
    await refusedEverywhere("minter", await mintWith("2uusdc", "1ubusd"), {
      code: "wrong_funds",
      value: "1ubusd+2uusdc",
      limit,
    });
    await refusedEverywhere("minter", await mintWith(), { code: "wrong_funds", value: "nothing", limit });
  });

  test("while the guardian has paused it, until the DAO resumes it", async () => {
    await output("tx", "treasury", "pause", "mint", "--from", "guardian");
    try {
      const limit = await protocol.mintPausedUntil();
      await tradeRefusedEverywhere("minter", mint("100USDC"), { code: "paused", value: "mint", limit });
    } finally {
      await decide("Mint again", {
        contractAddress: protocol.treasury,
        msg: { unpause: { switch: "mint" } },
      });
    }
    await output("tx", "treasury", "mint", "1USDC", "--from", "minter");
  });

  test("for a token that is not listed: USDM itself", async () => {
    await withUsdm("minter", 1_000_000n);
    const value = `cw20:${protocol.usdm}`;
    await tradeRefusedEverywhere("minter", mint("1USDM"), {
      code: "not_listed",
      value,
      limit: "listed assets",
    });
  });
});
