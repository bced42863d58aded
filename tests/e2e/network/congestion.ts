// Prices, pauses and exits get through while a crowd keeps the blocks of four validators full. Most of its transactions
// use nearly all the gas that they ask for, so it does not matter which of the two a proposer counts.
// tests/network --congestion runs this. CONGESTION_SECONDS shortens it.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import type { EncodeObject } from "@cosmjs/proto-signing";
import type { Coin } from "@cosmjs/stargate";

import * as chain from "../chain.ts";
import { result } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import { assertAgreement, fromGenesis, fromSnapshot } from "./agreement.ts";
import { Blocks, type Included } from "./blocks.ts";
import { get, height, home, marsRest, until } from "./control.ts";
import { ballast, crowd, execute, mint, Sender, swap } from "./crowd.ts";

const SECONDS = Number(process.env["CONGESTION_SECONDS"] ?? 300);
const NODES = [0, 1, 2, 3];
const BLOCK_GAS = 50_000_000;
/** Each account always has a transaction waiting, which makes a backlog of about five blocks. */
const CROWD = 800;
/** The crowd's gas price, as a multiple of the minimum. The feeders may not pay that much. */
const BID = 3;
/** Accounts start this far apart, because a node takes only so many connections at once. */
const STAGGER_MS = 2;

const sum = (numbers: number[]) => numbers.reduce((total, one) => total + one, 0);
const asked = (txs: Included[]) => sum(txs.map(({ gasWanted }) => gasWanted));
const used = (txs: Included[]) => sum(txs.map(({ gasUsed }) => gasUsed));

/** The contract calls of a `marsd tx` command. */
async function calls(role: chain.Role, ...command: string[]): Promise<EncodeObject[]> {
  type Unsigned = { body: { messages: { sender: string; contract: string; msg: object; funds: Coin[] }[] } };
  const { body } = await result<Unsigned>("tx", ...command, "--from", role, "--generate-only");
  return body.messages.map(({ sender, contract, msg, funds }) => execute(sender, contract, msg, funds));
}

/** The milliseconds of every rehearsal, shortest first. */
function rehearsals(): number[] {
  const logs = NODES.map((node) => readFileSync(join(home, `logs/mars-${node}.log`), "utf8")).join("");
  return [...logs.matchAll(/rehearsal_ms=(\d+)/g)]
    .map(([, ms]) => Number(ms))
    .sort((one, other) => one - other);
}

/** How often a proposer has ended its block after half of `timeout_propose`, as it may when four nodes share a machine. */
const timeouts = () => rehearsals().filter((ms) => ms >= 1_500).length;

/** Mints with `marsd`, and returns the gas that it asked for. */
async function mintAs(role: chain.Role): Promise<number> {
  const { gas_wanted } = await result<{ gas_wanted: string }>(
    "tx",
    "treasury",
    "mint",
    "1000USDC",
    "--from",
    role,
  );
  return Number(gas_wanted);
}

/** Lets every account mint three times, with the messages of `marsd`. Returns the mints of the fullest block. */
async function rush(senders: Sender[], blocks: Blocks, gas: number): Promise<Included[]> {
  await Promise.all(
    senders.map(async (sender, index) => {
      const messages = [mint(sender.address), execute(sender.address, protocol.usdm, { to_coins: {} })];
      await sleep(STAGGER_MS * index);
      for (let turn = 0; turn < 3; turn++) {
        const included = await sender.send(blocks, messages, gas);
        if (included) assert.equal(included.code, 0, included.log);
      }
    }),
  );
  return blocks.seen
    .map((txs) => txs.filter(({ gasWanted }) => gasWanted === gas))
    .reduce((most, txs) => (txs.length > most.length ? txs : most));
}

/** The gas limit of ballast: 3% more than one transaction has used. */
async function weighBallast([sender]: Sender[], blocks: Blocks): Promise<number> {
  const included = await sender?.send(blocks, ballast(sender.address), 1_000_000);
  assert.ok(included?.code === 0, included?.log);
  return Math.ceil(1.03 * included.gasUsed);
}

const synced = await fromSnapshot();
after(chain.disconnect);

test("prices, pauses and exits get through full blocks", async (t) => {
  const mintGas = Math.max(await mintAs("trader"), await mintAs("staker"));
  const senders = await crowd(CROWD, NODES.length);
  const assets = [{ cw20: protocol.xms }, ...(await protocol.assets()).map(({ asset }) => asset)];
  const blocks = new Blocks(await height());
  let isCrowded = true;
  t.after(() => {
    isCrowded = false;
    return blocks.stop();
  });

  const mints = await rush(senders, blocks, mintGas);
  t.diagnostic(
    `the fullest block held ${mints.length} mints, which asked for ${mintGas} gas each and used ${used(mints)} in all`,
  );

  const ballastGas = await weighBallast(senders, blocks);
  function order(address: string, index: number): [EncodeObject[], number] {
    if (index % 15 === 0) return [[mint(address)], mintGas];
    if (index % 15 === 1) return [[swap(address)], 200_000];
    return [ballast(address), ballastGas];
  }
  const crowding = senders.map(async (sender, index) => {
    await sleep(STAGGER_MS * index);
    while (isCrowded) await sender.send(blocks, ...order(sender.address, index), BID);
  });
  await until(
    "the crowd's gas price",
    60,
    async () =>
      Number((await get<{ price: Coin }>(`${marsRest}/feemarket/v1/gas_price/uxms`)).price.amount) >
      0.95 * BID * 0.08,
  );
  const [first, start, earlierTimeouts] = [blocks.seen.length, Date.now(), timeouts()];

  async function repeat<T>(pause: number, probe: () => Promise<T>): Promise<T[]> {
    const results = [];
    for (; Date.now() < start + 1000 * SECONDS; await sleep(1000 * pause)) results.push(await probe());
    return results;
  }

  /** Returns how many blocks a command's calls take at a multiple of the minimum gas price. */
  async function delay(role: chain.Role, gas: number, times: number, ...command: string[]): Promise<number> {
    const [sender, messages] = [
      await (await Sender.of(await chain.signer(role))).load(),
      await calls(role, ...command),
    ];
    const before = await height();
    const included =
      (await sender.send(blocks, messages, gas, times)) ?? assert.fail(`${command.join(" ")} was dropped`);
    assert.equal(included.code, 0, included.log);
    return included.height - before;
  }

  const [pauses, outbidding, defaults] = await Promise.all([
    repeat(10, () => delay("guardian", 500_000, 1, "treasury", "pause", "allocate")),
    repeat(10, () => delay("trader", 2_000_000, 1.02 * BID, "treasury", "exit", "10USDM")),
    repeat(10, async () => {
      const before = await height();
      return (
        Number(
          (await result<{ height: number }>("tx", "treasury", "exit", "10USDM", "--from", "staker")).height,
        ) - before
      );
    }),
    repeat(1, () =>
      Promise.all(
        assets.map(async (asset) =>
          assert.ok((await protocol.price(asset)).price, `${JSON.stringify(asset)} has no price`),
        ),
      ),
    ),
  ]);
  const [crowded, seconds, times] = [blocks.seen.slice(first), (Date.now() - start) / 1000, rehearsals()];
  const cutShort = timeouts() - earlierTimeouts;
  // Last, because it makes the crowd's transactions fail.
  pauses.push(await delay("guardian", 3_000_000, 1, "pause-all"));
  isCrowded = false;
  await Promise.all(crowding);

  const all = crowded.flat();
  const failed = all.filter(({ code }) => code !== 0);
  const full = crowded.filter((txs) => asked(txs) + ballastGas > BLOCK_GAS);
  const usage = used(all) / (crowded.length * BLOCK_GAS);
  t.diagnostic(`${full.length} of ${crowded.length} blocks in ${seconds.toFixed(0)} s were full`);
  t.diagnostic(
    `${all.length} transactions used ${(100 * usage).toFixed(0)}% of their blocks' gas, and ${failed.length} failed`,
  );
  t.diagnostic(
    `blocks for a pause: ${pauses}; for an exit that outbids: ${outbidding}; for marsd's exit: ${defaults}`,
  );
  t.diagnostic(
    `a rehearsal took ${times[0]} to ${times.at(-1)} ms, with a median of ${times[times.length >> 1]} ms`,
  );
  t.diagnostic(`${cutShort} proposers ran out of time`);
  assert.ok(full.length + cutShort >= crowded.length, "the crowd fills every block whose proposer had time");
  assert.ok(usage > 0.8, "the blocks use most of their gas");
  assert.equal(failed.length, 0, failed[0]?.log);
  assert.ok(Math.max(...pauses) <= 3, "a pause takes at most 3 blocks");
  assert.ok(Math.max(...outbidding) <= 3, "an exit that outbids the crowd takes at most 3 blocks");
  assert.ok(Math.max(...defaults) <= 20, "an exit with marsd's defaults takes at most 20 blocks");
  assert.deepEqual(await protocol.brokenInvariants(), []);
});

test("the validators, a replay and a state sync agree on those blocks", (t) =>
  assertAgreement(t, fromGenesis(), synced));
