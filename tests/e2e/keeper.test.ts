// The keeper on a running chain, after the launch. The tests move the time by weeks.

import assert from "node:assert/strict";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { before, describe, test } from "node:test";

import { encodeMessage } from "mars-sdk/wire";

import * as chain from "./chain.ts";
import { moveTo } from "./clock.ts";
import { decide } from "./dao.ts";
import { once, settings } from "./keeper.ts";
import { exit, marsd, output, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { createDrop, unfed, withOpenLaunch, withTestSettings } from "./stage.ts";

const DAY = 86_400;
const XMS = 1_000_000n;
const { airdrop, genesis } = chain.contracts;
const dao = protocol.governance;

const reasons = async (job: string) => (await once(job)).map(({ why }) => why);
const xmsOf = (holder: string) => chain.tokens(holder, protocol.xms);
const sendXms = (contract: string, amount: bigint, hook: object) => ({
  contractAddress: protocol.xms,
  msg: { send: { contract, amount: String(amount), msg: encodeMessage(hook) } },
});

/** Sells XMS for 80,000 USDC, launches with 1,000,000 USDC, and leaves the rest to the keeper. */
async function launch(): Promise<void> {
  await withOpenLaunch();
  await output("tx", "sale", "buy", "80000USDC", "--from", "trader");
  await output("tx", "genesis", "deposit", "1000000USDC", "--from", "minter");
  const { end } = await chain.reader.queryContractSmart(genesis.address, { event: {} });
  await moveTo(end);
  await output("tx", "genesis", "launch", "--from", "keeper");
  await output("tx", "genesis", "claim", "--from", "minter");
  await output("tx", "sale", "finish", "--from", "keeper");
}

describe("the keeper", () => {
  before(async () => {
    await createDrop();
    await output("tx", "membership", "mint", "1", "--from", "trader");
    await launch();
  });

  test("sends the proceeds of the sale, and the XMS that nobody got, to the MarsDAO", async () => {
    const { amount: bonus } = await chain.reader.queryContractSmart(genesis.address, { non_circulating: {} });
    const [usdc, xms] = [await chain.coins(dao, "uusdc"), await xmsOf(dao)];
    await once("launch");
    assert.equal(await chain.coins(dao, "uusdc"), usdc + 80_000_000_000n);
    // Of 1,000,000 XMS, buyers got 440,000, and stakers will get 40,000.
    assert.equal(await xmsOf(dao), xms + 520_000n * XMS + BigInt(bonus));
    assert.deepEqual(await once("launch"), []);
  });

  test("pays the stakers' share of the sale once it is planned, and leaves running campaigns alone", async () => {
    const end = (await chain.now()) + 15 * DAY;
    const {
      drops: [drop],
    } = await chain.reader.queryContractSmart(protocol.membership, { drops: {} });
    const emission = { total: String(40_000n * XMS), duration: 180 * DAY };
    await decide(
      "An emission, an airdrop and a reward for members",
      { contractAddress: protocol.staking, msg: { plan_emission: { emission } } },
      sendXms(airdrop.address, 7n * XMS, {
        open: { label: "unclaimed", root: "00".repeat(32), leaves: 1, end },
      }),
      sendXms(protocol.membership, BigInt(drop.alive) * XMS, {
        reward: { drop: drop.drop, each: String(XMS), until: end },
      }),
    );
    const before = await xmsOf(protocol.staking);
    assert.deepEqual(await reasons("launch"), ["the stakers' share of the sale can be paid"]);
    assert.equal(await xmsOf(protocol.staking), before + 40_000n * XMS);
    assert.deepEqual(
      (await reasons("fees")).filter((why) => why.includes("drop")),
      [],
    );

    // For the next tests: enough trade for fees of more than $50.
    await output("tx", "swap", "sell", "150000USDC", "XMS", "--max-impact", "10", "--from", "minter");
    await output("tx", "swap", "buy", "149000USDC", "XMS", "--max-impact", "10", "--from", "minter");
    await moveTo(end + 1);
  });

  test("returns what is left of an airdrop after its end", async () => {
    const before = await xmsOf(dao);
    assert.deepEqual(await reasons("launch"), [
      "the unclaimed XMS of airdrop unclaimed can be returned to the owner",
    ]);
    assert.equal(await xmsOf(dao), before + 7n * XMS);
  });

  test("collects fees and unclaimed rewards, and pays them to stakers as XMS", async () => {
    const collected = await reasons("fees");
    assert(collected.includes("fees of pool 1 can be collected"), String(collected));
    assert(collected.includes("the unclaimed rewards of drop 1 can be collected"), String(collected));
    assert.deepEqual((await protocol.pool(1)).fees_owed, ["0", "0"]);
    const [usdc, staked] = [await chain.coins(protocol.collector, "uusdc"), await xmsOf(protocol.staking)];
    const xms = await xmsOf(protocol.collector);
    await moveTo((await chain.now()) + DAY);
    await once("fees");
    assert((await chain.coins(protocol.collector, "uusdc")) < usdc, "USDC was converted");
    // If the collector had no XMS before, distributing it is due only now.
    await once("fees");
    assert(
      (await xmsOf(protocol.staking)) > staked + xms,
      "stakers got what was collected and what was bought",
    );
  });

  test("closes an epoch that is overdue, once", async () => {
    assert.match(String(await reasons("poke")), /^the last epoch close was \d+ s ago$/);
    assert.deepEqual(await once("poke"), []);
  });

  test("adds liquidity of the treasury for a reward", async () => {
    // Rewards are paid from surplus, which the fee of an exit creates.
    await output("tx", "treasury", "exit", "100000USDM", "--from", "minter");
    const keeper = chain.address("keeper");
    const before = await chain.tokens(keeper, protocol.usdm);
    const [done, ...rest] = await once("allocate");
    assert(done && rest.length === 0 && BigInt(done.reward) > 0n);
    assert.equal(await chain.tokens(keeper, protocol.usdm), before + BigInt(done.reward));
  });

  test("pays the redemption queue when the budget has refilled", async () => {
    const { epoch_budget } = await protocol.epoch();
    const amount = BigInt(epoch_budget.capacity) + 200_000_000n;
    await output(
      "tx",
      "treasury",
      "redeem",
      `${amount}uusdm`,
      "--queue",
      "--min-out",
      "1uxms",
      "--from",
      "minter",
    );
    assert.notEqual((await protocol.solvency()).queue, "0");
    await moveTo((await chain.now()) + 180);
    assert.equal((await once("settle")).length, 1);
    assert.equal((await protocol.solvency()).queue, "0");
  });

  test("repays a late loan in parts, and sells the collateral for more USDM than it paid", async () => {
    const keeper = chain.address("keeper");
    const liquidate = () => once("liquidate", '[liquidate]\nmax_usdm = "500USDM"');

    const { can_open } = await result<{ can_open: number[] }>("query", "notes", "dates");
    const date = can_open[0] ?? assert.fail("no date can be opened");
    for (const buyer of ["minter", "keeper"])
      await output("tx", "swap", "buy", "3000USDM", "USDC", "--from", buyer);
    await output("tx", "notes", "provide", String(date), "3000USDM", "--from", "minter");
    await output(
      "tx",
      "notes",
      "borrow",
      String(date),
      "1000USDM",
      "--collateral",
      "0.05BTC",
      "--from",
      "trader",
    );
    assert.deepEqual(await liquidate(), [], "the loan is covered");

    const before = await chain.tokens(keeper, protocol.usdm);
    const loan = { date, asset: { native: "sats" }, borrower: chain.address("trader") };
    const { late_after } = await chain.reader.queryContractSmart(chain.contracts["fixed-income"].address, {
      loan,
    });
    await moveTo(late_after + DAY);
    assert.deepEqual(await liquidate(), [], "a bonus of 1 % does not pay for the sale");
    await moveTo(late_after + 5 * DAY);
    // The debt is a little above 1,000 USDM, so a second payment of 500 would leave dust.
    assert.deepEqual(
      (await liquidate()).map(({ job }) => job),
      ["liquidate", "liquidate", "liquidate"],
    );
    assert.equal((await result<{ debt: string }>("query", "notes", "date", String(date))).debt, "0");
    // A bonus of 5 %, less the fees of selling.
    const gain = (await chain.tokens(keeper, protocol.usdm)) - before;
    assert(gain > 30_000_000n && gain < 51_000_000n, `${gain} uusdm`);
    assert.deepEqual(await liquidate(), []);
  });

  test("reports prices although one feeder has no coins, and the others may not report one asset", async () => {
    await withTestSettings();
    await output("keys", "add", "penniless", "--no-backup");
    const asset = (name: string) =>
      `[[asset]]\nname = "${name}"\nmin_sources = 1\nsources = [{ command = ["echo", "1"] }]\n`;
    const feed = `[feed]\nkeys = ["penniless", "staker", "voter", "keeper"]\n${asset("BTC")}${asset("MARS")}`;
    assert.equal((await protocol.price(unfed.asset)).price, null);
    const { status, stderr } = await marsd(["keeper", "once", "feed", ...settings(feed)]);
    assert.notEqual(status, exit.success);
    assert.equal(stderr.match(/^feed: 1 price: [0-9A-F]{64}$/gm)?.length, 3, stderr);
    assert.equal((await protocol.price(unfed.asset)).price?.median, "1");
  });

  test("reads all sources at once, and only those of other machines through the proxy", async (t) => {
    // It answers only when both of its prices are asked for, and as a proxy it lets nothing through.
    const waiting = new Set<ServerResponse>();
    const tunnels: (string | undefined)[] = [];
    let pairs = 0;
    const server = createServer(({ url }, response) => {
      // A request to a proxy has the whole URL.
      if (url !== "/") return void response.writeHead(403).end();
      waiting.add(response.on("close", () => waiting.delete(response)));
      if (waiting.size < 2) return;
      pairs += 1;
      for (const one of waiting) one.end('{"usd": 1}');
    });
    server.on("connect", ({ url }, socket) => {
      tunnels.push(url);
      socket.end("HTTP/1.1 403 Forbidden\r\n\r\n");
    });
    await new Promise<void>((listening) => server.listen(0, "127.0.0.1", listening));
    t.after(() => server.close());
    const local = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const asset = (name: string, ...urls: string[]) =>
      `[[asset]]\nname = "${name}"\nmin_sources = 1\nsources = [${urls.map((url) => `{ url = "${url}", path = "/usd" }`)}]\n`;
    const feed = `[feed]\nkeys = ["keeper"]\n${asset("BTC", local)}${asset("MARS", local, "https://prices.invalid")}`;
    const env = { HTTPS_PROXY: local, HTTP_PROXY: local, NO_PROXY: "" };
    for (const command of ["check", "plan"])
      await marsd(["keeper", command, ...settings(feed)], undefined, env);
    assert.deepEqual({ pairs, tunnels }, { pairs: 2, tunnels: ["prices.invalid:443", "prices.invalid:443"] });
  });
});
