// Mars Swap: trades with the command line and CosmJS on the pools of the deployment. The expected results are
// calculated here from the previous reserves, with the formulas in docs/protocol/swap.md.

import assert from "node:assert/strict";
import { after, before, describe, test } from "node:test";

import type { SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { calculateFee } from "@cosmjs/stargate";
import { encodeMessage } from "mars-sdk/wire";

import * as chain from "./chain.ts";
import { withVotes } from "./dao.ts";
import * as events from "./events.ts";
import { exit, output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { refusalIn } from "./refusal.ts";

const trader = chain.address("trader");
const uusdc = { native: "uusdc" };
const xms = { cw20: protocol.xms };
const usdm = { cw20: protocol.usdm };
// The pools in deploy/local.toml.
const [xmsUsdc, usdmUsdc, xmsUsdm] = [1, 2, 3];

const ceilDiv = (numerator: bigint, denominator: bigint) => (numerator + denominator - 1n) / denominator;
const reserves = async (pool: number) => {
  const [base, quote] = (await protocol.pool(pool)).reserves.map(BigInt);
  assert(base !== undefined && quote !== undefined);
  return { base, quote };
};
/** A sale to a constant-product pool. The fee is 0.30 % of the output, rounded up; a sixth of it, rounded down, goes to the protocol. */
function sold(amount: bigint, into: bigint, outOf: bigint): { out: bigint; fee: bigint; owed: bigint } {
  const gross = (outOf * amount) / (into + amount);
  const fee = ceilDiv(gross * 30n, 10_000n);
  return { out: gross - fee, fee, owed: (fee * 5n) / 30n };
}
const deadline = async () => (await chain.now()) + 300;

describe("Mars Swap", () => {
  let client: SigningCosmWasmClient;
  before(async () => {
    client = await chain.connect("trader");
    // Fees are distributed only while someone stakes.
    await withVotes();
  });
  after(() => client.disconnect());

  test("has the pools of the deployment with liquidity, and pays fees to the collector", async () => {
    const pairs = await Promise.all(
      [xmsUsdc, usdmUsdc, xmsUsdm].map(async (id) =>
        (await protocol.pool(id)).assets.map(({ asset }) => asset),
      ),
    );
    assert.deepEqual(pairs, [
      [xms, uusdc],
      [usdm, uusdc],
      [xms, usdm],
    ]);
    for (const id of [xmsUsdc, usdmUsdc, xmsUsdm]) assert(BigInt((await protocol.pool(id)).lp_supply) > 0n);
    const { fee_collector } = await chain.reader.queryContractSmart(protocol.swap, { config: {} });
    assert.equal(fee_collector, protocol.collector);
  });

  test("marsd: sells at the price given by the reserves, and keeps the fee in the pool", async () => {
    const amount = 100_000_000n;
    const { base, quote } = await reserves(xmsUsdc);
    const [owedBefore] = (await protocol.pool(xmsUsdc)).fees_owed.map(BigInt);
    const [usdcBefore, xmsBefore] = [
      await chain.coins(trader, "uusdc"),
      await chain.tokens(trader, protocol.xms),
    ];
    await output("tx", "swap", "sell", "100USDC", "XMS", "--from", "trader");
    const { out, owed } = sold(amount, quote, base);
    assert.equal(await chain.coins(trader, "uusdc"), usdcBefore - amount);
    assert.equal(await chain.tokens(trader, protocol.xms), xmsBefore + out);
    assert.deepEqual(await reserves(xmsUsdc), { base: base - out - owed, quote: quote + amount });
    assert.equal(BigInt((await protocol.pool(xmsUsdc)).fees_owed[0] ?? ""), (owedBefore ?? 0n) + owed);
  });

  test("marsd: buys an exact amount for the simulated price", async () => {
    const bought = 40_000_000n;
    const simulated = await result<{ expected: { offer: { amount: string } } }>(
      "tx",
      "swap",
      "buy",
      "40XMS",
      "USDC",
      "--from",
      "trader",
      "--dry-run",
    );
    const [usdcBefore, xmsBefore] = [
      await chain.coins(trader, "uusdc"),
      await chain.tokens(trader, protocol.xms),
    ];
    await output("tx", "swap", "buy", "40XMS", "USDC", "--from", "trader");
    assert.equal(await chain.tokens(trader, protocol.xms), xmsBefore + bought);
    assert.equal(await chain.coins(trader, "uusdc"), usdcBefore - BigInt(simulated.expected.offer.amount));
  });

  for (const mode of chain.signModes) {
    test(`CosmJS, sign mode ${mode}: swaps XMS through two pools with a single transfer out, as simulated`, async () => {
      const signing = await chain.connect("trader", mode);
      const amount = 8_000_000n;
      const route = [
        { pool: xmsUsdc, ask: uusdc },
        { pool: usdmUsdc, ask: usdm },
      ];
      const question = { simulate_swap: { offer: xms, amount: String(amount), route } };
      const { receipt } = await chain.reader.queryContractSmart(protocol.swap, question);
      const { base, quote } = await reserves(xmsUsdc);
      const first = sold(amount, base, quote);
      const before = await chain.tokens(trader, protocol.usdm);
      const msg = encodeMessage({
        swap: { route, min_out: receipt.ask.amount, deadline: await deadline(), recipient: null },
      });
      const send = { send: { contract: protocol.swap, amount: String(amount), msg } };
      const done = await signing.execute(trader, protocol.xms, send, chain.gasFactor);
      signing.disconnect();
      assert.equal(await chain.tokens(trader, protocol.usdm), before + BigInt(receipt.ask.amount));
      const hops = events
        .all(done.events, "mars_hop")
        .map(({ pool, received, protocol_fee }) => [pool, received, protocol_fee]);
      assert.deepEqual(hops[0], [String(xmsUsdc), String(first.out), String(first.owed)]);
      assert.deepEqual(
        hops.map(([pool]) => pool),
        [String(xmsUsdc), String(usdmUsdc)],
      );
      // There are no transfers between the pools, only one in and one out.
      assert.equal(events.one(done.events, "mars_swap")["received"], receipt.ask.amount);
      const moves = done.events.filter(
        ({ type, attributes }) =>
          type === "wasm" &&
          attributes.some(({ key, value }) => key === "action" && ["send", "transfer"].includes(value)),
      );
      assert.equal(moves.length, 2);
      assert(
        !done.events.some(
          ({ type, attributes }) =>
            type === "transfer" && attributes.some(({ value }) => value.endsWith("uusdc")),
        ),
        "no USDC is sent",
      );
    });
  }

  test("marsd: provides liquidity in proportion to the reserves, stakes it, and withdraws it", async () => {
    const {
      reserves: [base = "", quote = ""],
      lp_supply,
      lp_token,
    } = await protocol.pool(xmsUsdc);
    const usdc = 10_000_000n;
    const given = (usdc * BigInt(base)) / BigInt(quote);
    const question = { simulate_provide: { pool: xmsUsdc, amounts: [String(given), String(usdc)] } };
    const { receipt } = await chain.reader.queryContractSmart(protocol.swap, question);
    await output("tx", "swap", "provide", String(xmsUsdc), `${given}uxms,${usdc}uusdc`, "--from", "trader");
    const lp = await chain.tokens(trader, lp_token);
    assert.equal(lp, BigInt(receipt.lp));
    // The smallest deviation from the reserves' proportion costs an imbalance fee.
    const share = (given * BigInt(lp_supply)) / BigInt(base);
    assert(lp <= share && lp + 5n >= share, `${lp} LP units for a share of ${share}`);

    await output("tx", "incentives", "deposit", String(xmsUsdc), "--from", "trader");
    const { mining } = await result<{ mining: { pool: number; lp: string }[] }>("query", "account", "trader");
    assert.deepEqual(
      mining.map((stake) => [stake.pool, BigInt(stake.lp)]),
      [[xmsUsdc, lp]],
    );
    assert.match(
      await output("query", "account", "trader"),
      new RegExp(`staked liquidity +[\\d,.]+ LP +in pool ${xmsUsdc}`),
    );
    await output("tx", "incentives", "withdraw", String(xmsUsdc), "--from", "trader");

    const now = await protocol.pool(xmsUsdc);
    const [xmsBefore, usdcBefore] = [
      await chain.tokens(trader, protocol.xms),
      await chain.coins(trader, "uusdc"),
    ];
    await output("tx", "swap", "withdraw", String(xmsUsdc), "--from", "trader");
    const part = (reserve = "") => (BigInt(reserve) * lp) / BigInt(now.lp_supply);
    assert.equal(await chain.tokens(trader, lp_token), 0n);
    assert.equal(await chain.tokens(trader, protocol.xms), xmsBefore + part(now.reserves[0]));
    assert.equal(await chain.coins(trader, "uusdc"), usdcBefore + part(now.reserves[1]));
  });

  test("anyone can send the fees to the collector", async () => {
    const owed = await Promise.all(
      [xmsUsdc, usdmUsdc].map(async (id) => (await protocol.pool(id)).fees_owed.map(BigInt)),
    );
    const [[ofXms = 0n, ofUsdc = 0n] = [], [ofUsdm = 0n, alsoUsdc = 0n] = []] = owed;
    const holds = async () => [
      await chain.tokens(protocol.collector, protocol.xms),
      await chain.tokens(protocol.collector, protocol.usdm),
      await chain.coins(protocol.collector, "uusdc"),
    ];
    const [xmsBefore = 0n, usdmBefore = 0n, usdcBefore = 0n] = await holds();
    await output("tx", "swap", "collect-fees", String(xmsUsdc), String(usdmUsdc), "--from", "keeper");
    assert.deepEqual(await holds(), [xmsBefore + ofXms, usdmBefore + ofUsdm, usdcBefore + ofUsdc + alsoUsdc]);
    assert.deepEqual((await protocol.pool(xmsUsdc)).fees_owed, ["0", "0"]);
  });

  test("XMS from fees is distributed to stakers", async () => {
    const xmsBefore = await chain.tokens(protocol.collector, protocol.xms);
    assert(xmsBefore > 0n);
    const { receipt } = await result<{ receipt: Record<string, string> }>(
      "tx",
      "collector",
      "distribute",
      "--from",
      "keeper",
    );
    assert.deepEqual(
      [receipt["to_stakers"], receipt["burned"], receipt["retained"]],
      [String(xmsBefore), "0", "0"],
    );
    assert.equal(await chain.tokens(protocol.collector, protocol.xms), 0n);
    const again = await refused("tx", "collector", "distribute", "--from", "keeper");
    assert.equal(again.code, "too_early");
  });

  test("rejects results below the caller's minimum, before signing and in a block", async () => {
    const { base, quote } = await reserves(xmsUsdc);
    const { out } = sold(100_000_000n, quote, base);
    const books = await protocol.books(trader);
    const command = [
      "tx",
      "swap",
      "sell",
      "100USDC",
      "XMS",
      "--from",
      "trader",
      "--min-out",
      `${out + 1n}uxms`,
    ];
    for (const options of [["--dry-run"], []]) {
      const { status, code, value, limit } = await refused(...command, ...options);
      assert.deepEqual(
        { status, code, value, limit },
        { status: exit.rejected, code: "min_out", value: String(out), limit: String(out + 1n) },
      );
    }
    const order = {
      route: [{ pool: xmsUsdc, ask: xms }],
      min_out: String(out + 1n),
      deadline: await deadline(),
      recipient: null,
    };
    const execution = client.execute(
      trader,
      protocol.swap,
      { swap: order },
      calculateFee(500_000, chain.gasPrice),
      "",
      [{ denom: "uusdc", amount: "100000000" }],
    );
    await assert.rejects(execution, (error: Error) => {
      const { code, value, limit } = refusalIn(error.message);
      assert.deepEqual(
        { code, value, limit },
        { code: "min_out", value: String(out), limit: String(out + 1n) },
      );
      return true;
    });
    assert.deepEqual(await protocol.books(trader), books);
    assert.deepEqual(await reserves(xmsUsdc), { base, quote });
  });

  test("a pool paused by the guardian is routed around, takes no deposit, and allows withdrawals", async () => {
    await output("tx", "swap", "provide", String(xmsUsdm), "4XMS,1USDM", "--from", "trader");
    await output("tx", "swap", "pause", `swap:${xmsUsdm}`, "--from", "guardian");
    const order = {
      route: [{ pool: xmsUsdm, ask: usdm }],
      min_out: "1",
      deadline: await deadline(),
      recipient: null,
    };
    const send = {
      send: { contract: protocol.swap, amount: "4000000", msg: encodeMessage({ swap: order }) },
    };
    await assert.rejects(
      client.execute(trader, protocol.xms, send, chain.gasFactor),
      (error: Error) => refusalIn(error.message).code === "paused",
    );
    const deposit = await refused("tx", "swap", "provide", String(xmsUsdm), "4XMS,1USDM", "--from", "trader");
    assert.deepEqual([deposit.code, deposit.value], ["paused", `swap:${xmsUsdm}`]);
    // Without the pause, this pool would be the best route in at least one direction.
    await output("tx", "swap", "sell", "8XMS", "USDM", "--from", "trader");
    await output("tx", "swap", "sell", "1USDM", "XMS", "--from", "trader");
    await output("tx", "swap", "withdraw", String(xmsUsdm), "--from", "trader");
    assert.equal(await chain.tokens(trader, (await protocol.pool(xmsUsdm)).lp_token), 0n);
  });

  test("all invariants of the contracts hold", async () => {
    assert.deepEqual(await protocol.brokenInvariants(), []);
  });
});
