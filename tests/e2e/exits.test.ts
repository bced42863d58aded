// Other features of the treasury: the redemption queue, the exit window, its own liquidity, and recovery.

import assert from "node:assert/strict";
import { before, describe, test } from "node:test";

import * as chain from "./chain.ts";
import { moveTo } from "./clock.ts";
import { decide } from "./dao.ts";
import { due } from "./keeper.ts";
import { exit, failure, output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import * as rules from "./rules.ts";
import { withBudget, withUsdm } from "./stage.ts";

const trader = chain.address("trader");
const uusdc = { native: "uusdc" };
const usdmUsdc = 2;
const ceilDiv = (numerator: bigint, denominator: bigint) => (numerator + denominator - 1n) / denominator;

interface Receipt {
  receipt: Record<string, string>;
  events: { type: string; attributes: { key: string; value: string }[] }[];
}

interface Claim {
  id: number;
  owner: string;
  usdm: string;
}

const claims = async (): Promise<Claim[]> =>
  (await chain.reader.queryContractSmart(protocol.treasury, { claims: {} })).claims;
const toTreasury = (msg: object) => ({ contractAddress: protocol.treasury, msg });

/** The attributes of all events of this type in the output of `marsd`. */
const eventsOf = ({ events }: Receipt, type: string) =>
  events
    .filter((event) => event.type === `wasm-${type}`)
    .map(({ attributes }) => Object.fromEntries(attributes.map(({ key, value }) => [key, value])));

describe("the redemption queue", () => {
  let claim: Claim;
  const asked = 20_000_000_000n;
  before(async () => {
    await withUsdm("minter", 1_000_000n);
    await withUsdm("trader", asked);
    await withBudget(0n);
  });

  test("marsd: queues the part of a redemption that exceeds the budget of the epoch", async () => {
    const [usdmBefore, xmsBefore] = [
      await chain.tokens(trader, protocol.usdm),
      await chain.tokens(trader, protocol.xms),
    ];
    const sent = await result<Receipt>(
      "tx",
      "treasury",
      "redeem",
      "20000USDM",
      "--queue",
      "--min-out",
      "1uxms",
      "--from",
      "trader",
    );
    const [paid] = eventsOf(sent, "mars_redeem");
    const [queued] = eventsOf(sent, "mars_claim_queued");
    assert(paid && queued, "one part is paid, the other is queued");
    assert.equal(BigInt(paid["usdm"] ?? "") + BigInt(queued["usdm"] ?? ""), asked);
    assert.equal(await chain.tokens(trader, protocol.usdm), usdmBefore - asked);
    assert.equal(await chain.tokens(trader, protocol.xms), xmsBefore + BigInt(paid["xms"] ?? ""));
    const [only, ...more] = await claims();
    assert(only && more.length === 0);
    claim = only;
    assert.deepEqual([claim.owner, claim.usdm], [trader, queued["usdm"]]);
    assert.equal((await protocol.solvency()).queue, claim.usdm);
  });

  test("new redemptions must wait while there is a queue", async () => {
    const { code, value } = await refused("tx", "treasury", "redeem", "1USDM", "--from", "minter");
    assert.equal(code, "queue_ahead");
    // What the budget has refilled since would be paid first.
    const waiting = BigInt((await claims())[0]?.usdm ?? "");
    assert(BigInt(value) > 0n && BigInt(value) <= waiting, `${value} of ${waiting}`);
  });

  test("marsd: anyone can settle the queue when the budget has refilled", async () => {
    // It refills once per second of block time, and blocks are faster than that.
    await chain.eventually(
      "a budget to pay from",
      async () => BigInt((await protocol.epoch()).epoch_budget.level) > 0n,
    );
    const before = { ...(await protocol.solvency()), xms: await chain.tokens(trader, protocol.xms) };
    const sent = await result<Receipt>("tx", "treasury", "settle", "--from", "keeper");
    const [settled, ...more] = eventsOf(sent, "mars_claim_settled");
    assert(settled && more.length === 0);
    const [burned, paid] = [BigInt(settled["burned"] ?? ""), BigInt(settled["paid"] ?? "")];
    assert.equal(
      paid,
      (burned * (10_000n - rules.redeemFee) * 10n ** 18n) /
        (10_000n * protocol.atomics(settled["price"] ?? "")),
    );
    const now = await protocol.solvency();
    assert.equal(BigInt(now.queue), BigInt(before.queue) - burned);
    assert.equal(BigInt(now.usdm_supply), BigInt(before.usdm_supply) - burned);
    assert.equal(BigInt(now.reserve), BigInt(before.reserve) - paid);
    assert.equal(await chain.tokens(trader, protocol.xms), before.xms + paid);
    assert.equal((await claims())[0]?.usdm, settled["remaining"]);
  });

  test("only the owner can cancel a claim, and the fee is burned", async () => {
    const waiting = BigInt((await claims())[0]?.usdm ?? "");
    const cancel = ["tx", "treasury", "cancel", String(claim.id), "--gas", "500000", "--from"];
    const { status, code } = await refused(...cancel, "keeper");
    assert.deepEqual({ status, code }, { status: exit.failed, code: "unauthorized" });
    const before = {
      usdm: await chain.tokens(trader, protocol.usdm),
      supply: (await protocol.solvency()).usdm_supply,
    };
    await output("tx", "treasury", "cancel", String(claim.id), "--from", "trader");
    const fee = ceilDiv(waiting * rules.redeemFee, 10_000n);
    assert.equal(await chain.tokens(trader, protocol.usdm), before.usdm + waiting - fee);
    assert.equal(BigInt((await protocol.solvency()).usdm_supply), BigInt(before.supply) - fee);
    assert.deepEqual([await claims(), (await protocol.solvency()).queue], [[], "0"]);
  });
});

describe("the exit window", () => {
  test("marsd: exchanges USDM for its share of the assets at any time, less the fee", async () => {
    const [before, usdcBefore] = [await protocol.solvency(), await chain.coins(trader, "uusdc")];
    const sent = await result<Receipt>("tx", "treasury", "exit", "100USDM", "--from", "trader");
    const [claimed] = eventsOf(sent, "mars_basket_claimed");
    assert.equal(claimed?.["usdm"], "100000000");
    const paid = Object.fromEntries(
      (claimed["paid"] ?? "").split(",").map((entry) => entry.split(" ").reverse()),
    );
    const usdc = BigInt(paid["native:uusdc"] ?? "0");
    assert(usdc > 0n && usdc <= (100_000_000n * (10_000n - rules.exitFee)) / 10_000n, `${usdc} uusdc`);
    assert.equal(await chain.coins(trader, "uusdc"), usdcBefore + usdc);
    const now = await protocol.solvency();
    assert.equal(BigInt(now.usdm_supply), BigInt(before.usdm_supply) - 100_000_000n);
    assert.equal(BigInt(now.claimed), BigInt(before.claimed) + 100_000_000n);
  });

  test("rejects more than the assets can pay, and returns that limit", async () => {
    const { left } = await chain.reader.queryContractSmart(protocol.treasury, { exit_window: {} });
    const { code, value, limit } = await refused("tx", "treasury", "exit", "9000000USDM", "--from", "trader");
    assert.deepEqual({ code, value }, { code: "exit_budget", value: "9000000000000" });
    assert(BigInt(limit ?? "") >= BigInt(left), `${limit} of ${left}`);
  });
});

describe("liquidity of the treasury", () => {
  // A slice is a share of the USDM that users owned when the last epoch closed.
  before(async () => moveTo((await chain.now()) + rules.epoch));

  test("marsd: anyone can allocate a slice of assets to a pool, with newly minted USDM", async () => {
    const state = async () => ({
      ...(await protocol.position(usdmUsdc)),
      pool: await protocol.pool(usdmUsdc),
      held: await protocol.held(uusdc),
      supply: BigInt((await protocol.solvency()).usdm_supply),
    });
    const before = await state();
    const sent = await result<Receipt>(
      "tx",
      "treasury",
      "allocate",
      String(usdmUsdc),
      "500USDC",
      "--from",
      "keeper",
    );
    const [allocated] = eventsOf(sent, "mars_allocated");
    assert(allocated);
    const [usdm = 0n, usdc = 0n] = (allocated["amounts"] ?? "").split(",").map(BigInt);
    assert.equal(String(usdm), allocated["usdm"]);
    assert(usdc > 0n && usdc <= 500_000_000n && usdm <= usdc, `${usdm} uusdm and ${usdc} uusdc`);
    const now = await state();
    assert.equal(now.held, before.held - usdc);
    assert.equal(now.supply, before.supply + usdm + BigInt(allocated["reward"] ?? ""));
    assert.equal(BigInt(now.minted), BigInt(before.minted) + usdm);
    assert.equal(BigInt(now.lp), BigInt(before.lp) + BigInt(allocated["lp"] ?? ""));
    assert.deepEqual(
      now.pool.reserves.map(BigInt),
      before.pool.reserves.map(
        (reserve, at) => BigInt(reserve) + ([usdm, usdc][at] ?? assert.fail("a third reserve")),
      ),
    );
    assert.equal(await chain.tokens(protocol.treasury, now.pool.lp_token), BigInt(now.lp));
  });

  test("rejects more than one slice per epoch", async () => {
    const other = await failure("tx", "treasury", "allocate", String(usdmUsdc), "1BTC", "--from", "keeper");
    assert.equal(other.status, exit.usage);
    assert.match(other.message, /does not hold BTC/);
    const { code } = await refused(
      "tx",
      "treasury",
      "allocate",
      String(usdmUsdc),
      "100000USDC",
      "--from",
      "keeper",
    );
    assert.equal(code, "slice_limit");
  });
});

describe("recovery", () => {
  before(() => decide("Exchange USDM for the assets", toTreasury({ declare_recovery: {} })));

  test("stops minting and redemption", async () => {
    for (const trade of [
      ["mint", "1USDC"],
      ["redeem", "1USDM"],
    ]) {
      const { code } = await refused("tx", "treasury", ...trade, "--from", "trader");
      assert.equal(code, "recovery", trade.join(" "));
    }
  });

  test("withdraws the liquidity first, and burns the USDM in it", async () => {
    const { claims_open } = await chain.reader.queryContractSmart(protocol.treasury, { recovery: {} });
    assert.equal(claims_open, false);
    const { lp, pool, held, supply } = {
      ...(await protocol.position(usdmUsdc)),
      pool: await protocol.pool(usdmUsdc),
      held: await protocol.held(uusdc),
      supply: BigInt((await protocol.solvency()).usdm_supply),
    };
    const [usdm = 0n, usdc = 0n] = pool.reserves.map(
      (reserve) => (BigInt(reserve) * BigInt(lp)) / BigInt(pool.lp_supply),
    );
    assert.deepEqual(await due("unwind"), [`recovery needs the liquidity in pool ${usdmUsdc}`]);
    await output("tx", "treasury", "unwind", String(usdmUsdc), "--from", "keeper");
    assert.deepEqual(
      [(await protocol.position(usdmUsdc)).lp, (await protocol.position(usdmUsdc)).minted],
      ["0", "0"],
    );
    assert.equal(await protocol.held(uusdc), held + usdc);
    assert.equal(BigInt((await protocol.solvency()).usdm_supply), supply - usdm);
  });

  test("marsd: exchanges USDM for its share of all assets, worth at most one dollar", async () => {
    const amount = 100_000_000n;
    const { user_owned, external_high, usdm_supply, claimed } = await protocol.solvency();
    const whole = BigInt(user_owned) > BigInt(external_high) ? BigInt(user_owned) : BigInt(external_high);
    const held = (await protocol.assets()).map(({ asset, held }) => ({ asset, held: BigInt(held) }));
    const share = (asset: protocol.Asset) =>
      ((held.find((entry) => protocol.same(entry.asset, asset))?.held ?? 0n) * amount) / whole;
    const [usdcBefore, satsBefore] = [await chain.coins(trader, "uusdc"), await chain.coins(trader, "sats")];
    await output("tx", "treasury", "claim-basket", "100USDM", "--from", "trader");
    assert.equal(await chain.coins(trader, "uusdc"), usdcBefore + share(uusdc));
    assert.equal(await chain.coins(trader, "sats"), satsBefore + share({ native: "sats" }));
    const now = await protocol.solvency();
    assert.equal(BigInt(now.usdm_supply), BigInt(usdm_supply) - amount);
    assert.equal(BigInt(now.claimed), BigInt(claimed) + amount);
  });

  test("ends with a vote, after which USDM can be minted again", async () => {
    await decide("End the recovery", toTreasury({ end_recovery: {} }));
    await output("tx", "treasury", "mint", "1USDC", "--from", "trader");
  });

  test("all invariants of the contracts hold", async () => {
    assert.deepEqual(await protocol.brokenInvariants(), []);
  });
});
