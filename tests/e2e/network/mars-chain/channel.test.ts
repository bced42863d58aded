// The costliest orders do not jam the channel, and transfers under way do not look like a shortfall of its escrow.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { toBech32, toUtf8 } from "@cosmjs/encoding";
import { type Coin, coins, type Event } from "@cosmjs/stargate";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";

import * as chain from "../../chain.ts";
import { settled } from "../books.ts";
import { file, get, height, home, keeperMetrics, marsRest, network, timed, until } from "../control.ts";
import { spread } from "../figures.ts";
import { rpc } from "../rpc.ts";
import { CHANNEL, gateway, ONE, usdcHere } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import { callbackError, newcomer, relayed, supplyAddsUp, type Visitor, visitor } from "./orders.ts";

const ORDERS = 100;
const PER_TRANSACTION = 5;
/** What an exit pays for 1 USDM. */
const CASHED_OUT = 999_500n;
const trader = chain.address("trader");
const proxiedLimit =
  /wasm\.simulation_gas_limit (\d+)/.exec(
    readFileSync(file("packages/mars-deploy/assets/launch/configure-node"), "utf8"),
  )?.[1] ?? assert.fail("configure-node sets no limit for simulations");

/** Restarts the node that Hermes uses. */
async function restartNode(...flags: string[]): Promise<void> {
  for (const name of ["relayer", "mars-0"]) await network("kill", name);
  await network("start", "mars-0", ...flags);
  await network("start", "relayer");
}

/**
 * Each order mints for a new owner, and forwards the longest memo. In the first half, its escapes take the callback to
 * about its limit, and fill a batch by size. The second half fills a batch by count.
 */
async function sendOrders(user: Visitor, deadline: number): Promise<void> {
  for (let sent = 0; sent < ORDERS; sent += PER_TRANSACTION) {
    const forward = { receiver: user.address, memo: (sent < ORDERS / 2 ? "<" : "a").repeat(4096) };
    const orders = Array.from({ length: PER_TRANSACTION }, () => {
      const memo = user.memo({
        owner: toBech32(chain.network.bech32_prefix, randomBytes(20)),
        forward,
        deadline,
      });
      return { channel: CHANNEL, amount: ONE, denom: "uusdc", to: gateway, memo };
    });
    await user.transfer(...orders);
  }
}

/** Messages that each exit with 1 USDM of the trader, and send the USDC to orbit. */
async function cashOuts(count: number, receiver: string) {
  const order = {
    action: { exit: { asset: { native: usdcHere }, min_out: "1" } },
    deadline: (await chain.now()) + 600,
    owner: trader,
    forward: { receiver, channel: CHANNEL },
  };
  const [msg, funds] = [toUtf8(JSON.stringify({ order })), coins(String(ONE), "uusdm")];
  const value: MsgExecuteContract = { sender: trader, contract: gateway, msg, funds };
  return Array.from({ length: count }, () => ({ typeUrl: MsgExecuteContract.typeUrl, value }));
}

async function sendCashOuts(receiver: string): Promise<void> {
  const client = await chain.connect("trader");
  for (let sent = 0; sent < ORDERS; sent += PER_TRANSACTION) {
    const tx = await client.signAndBroadcast(trader, await cashOuts(PER_TRANSACTION, receiver), 1.5);
    assert.equal(tx.code, 0, tx.rawLog);
  }
}

/** The figures of `doctor` in base units: the supply here, the escrow on orbit, and its counter. */
async function reserves(): Promise<bigint[]> {
  const found = await doctor("escrow of USDC");
  const figures =
    /^ok: (\S+) USDC here, (\S+) USDC in escrow .* counter (\S+) USDC/.exec(found) ?? assert.fail(found);
  return figures
    .slice(1)
    .map((figure) => BigInt(Math.round(Number(figure.replaceAll(",", "")) * Number(ONE))));
}

/** `doctor` reads blocks of the recent past, so its figures take a moment to follow. */
async function doctorShows(underWay: bigint): Promise<void> {
  const { amount } = await get<{ amount: Coin }>(
    `${marsRest}/cosmos/bank/v1beta1/supply/by_denom?denom=${usdcHere}`,
  );
  const expected = [0n, underWay, underWay].map((more) => BigInt(amount.amount) + more).join();
  await chain.eventually(`the figures ${expected}`, async () => (await reserves()).join() === expected);
}

/** Waits for the keeper's next verdict on the escrow, and checks that it has never raised the alert. */
async function keeperStaysQuiet(since: number): Promise<void> {
  await until("the keeper's verdict", 180, async () => {
    const metrics = await (await fetch(keeperMetrics)).text();
    return Number(/escrow_verdict_timestamp_seconds\{.*"USDC".*\} (\S+)/.exec(metrics)?.[1]) * 1000 > since;
  });
  assert.equal(/alert: escrow .*/.exec(readFileSync(join(home, "logs/keeper.log"), "utf8"))?.[0], undefined);
}

interface Executed {
  code: number;
  gas_used: string;
  events: Event[];
}

/** Reports the gas of the relayer's batches since a height. Returns the results of their callbacks. */
async function callbacksSince(t: TestContext, first: number): Promise<Event[]> {
  const txs: Executed[] = [];
  for (let block = first, last = await height(); block < last; block++) {
    const results = await rpc<{ txs_results: Executed[] | null }>(0, "block_results", {
      height: String(block),
    });
    txs.push(...(results.txs_results ?? []));
  }
  for (const kind of ["write_acknowledgement", "acknowledge_packet"]) {
    const gas = txs
      .filter(({ events }) => events.some(({ type }) => type === kind))
      .map((tx) => Number(tx.gas_used) / 1e6);
    t.diagnostic(`${gas.length} batches with ${kind} used ${spread(gas, 2, " million gas")}`);
  }
  t.diagnostic(`${txs.filter(({ code }) => code !== 0).length} transactions failed`);
  return txs.flatMap(({ events }) => events).filter(({ type }) => type.endsWith("ibc_dest_callback"));
}

test("a busy channel delivers or refunds the costliest orders, and raises no alert", async (t) => {
  await restartNode("--wasm.simulation_gas_limit", proxiedLimit);
  t.after(() => restartNode());
  const [crowd, user, seller] = [await newcomer(), await newcomer(), await visitor("trader")];
  await relayed(await seller.order(200n * ONE, "uusdc", seller.memo({ forward: undefined })));
  const tooMany = await cashOuts(ORDERS / 2, seller.address);
  await assert.rejects((await chain.connect("trader")).simulate(trader, tooMany, ""), /out of gas/);
  const [cash, deadline] = [await seller.balance("uusdc"), (await chain.now()) + 3600];

  // A backlog makes Hermes fill its batches.
  await network("kill", "relayer");
  // The escapes make this packet larger than `max_tx_size`.
  const largest = await user.order(ONE, "uusdc", "<".repeat(32_768), "<".repeat(2_048));
  const started = Date.now();
  await sendOrders(crowd, deadline);
  await user.order(ONE, "uusdc", user.memo({ deadline }));
  await doctorShows(BigInt(ORDERS + 2) * ONE);

  const first = await height();
  await network("start", "relayer");
  const done = timed(t, "all transfers were settled", async () => {
    await sendCashOuts(seller.address);
    await settled(1200);
  });
  // `doctor` makes the same check as the keeper, which repeats it only once a minute.
  let readings = 0;
  for (; await Promise.race([done, sleep(5000, true)]); readings++) await reserves();
  t.diagnostic(`doctor found the escrow sufficient ${readings} times`);
  await keeperStaysQuiet(started);
  await doctorShows(0n);

  const errors = (await callbacksSince(t, first)).map((event) => callbackError({ events: [event] }));
  const refunded = errors.filter((error) => error !== "");
  t.diagnostic(`${refunded.length} orders were refunded`);
  assert.equal(errors.length, ORDERS + 1);
  assert.ok(refunded.length <= ORDERS / 2, "orders without escapes must fit their callback");
  for (const error of refunded) assert.match(error, /out of gas/);
  assert.match(JSON.stringify((await relayed(largest)).events), /the transfer has 2\d{5} bytes/);
  const minted = BigInt(ORDERS - refunded.length) * ONE;
  assert.deepEqual(await crowd.holdings(), { usdc: 1_000n * ONE - minted, usdm: minted });
  assert.deepEqual(await user.holdings(), { usdc: 999n * ONE, usdm: ONE });
  assert.equal(await seller.balance("uusdc"), cash + BigInt(ORDERS) * CASHED_OUT);
  await supplyAddsUp();
});
