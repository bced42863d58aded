// Measures how long transactions take until they are final, while many accounts send payments, mints and swaps. Each
// account waits until its transaction is final before it sends the next one. Prints a line of JSON for each rate.
// Used by scripts/bench network.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { Blocks } from "./blocks.ts";
import { height, setting } from "./control.ts";
import { crowd, mint, payment, type Sender, swap } from "./crowd.ts";

const validators = Number(setting("LOAD_VALIDATORS"));
const node = setting("LOAD_NODE");
const rates = setting("LOAD_RATES").split(" ").map(Number);
const STEP_SECONDS = 10;
/** What the accounts do in turn, with its gas limit. */
const actions = [
  [payment, 120_000],
  [swap, 250_000],
  [mint, 400_000],
] as const;

/** Sends `rate` transactions per second, and returns their milliseconds. If no account is free, that wait counts too. */
async function step(senders: Sender[], blocks: Blocks, rate: number, seconds: number): Promise<number[]> {
  const [start, waits] = [Date.now(), [] as number[]];
  let count = 0;
  await Promise.all(
    senders.map(async (sender) => {
      while (count < rate * seconds) {
        const [action, gas] = actions[count % actions.length] ?? actions[0];
        const due = start + (count++ * 1000) / rate;
        await sleep(Math.max(0, due - Date.now()));
        const included = await sender.send(blocks, [action(sender.address)], gas);
        assert.equal(included?.code, 0, included?.log ?? "a transaction was dropped");
        waits.push(Date.now() - due);
      }
    }),
  );
  return waits.sort((one, other) => one - other);
}

const senders = await crowd(600, validators);
const blocks = new Blocks(await height());
// Warms up nodes that have just started. Like every step, it ends with a block, so the next one counts whole blocks.
await step(senders, blocks, 50, 2);
for (const rate of rates) {
  const [first, start] = [blocks.seen.length, Date.now()];
  const waits = await step(senders, blocks, rate, STEP_SECONDS);
  const elapsed = Date.now() - start;
  console.error(`${rate} a second: a median of ${waits[waits.length >> 1]?.toFixed(0)} ms`);
  console.log(JSON.stringify({ validators, node, rate, waits, elapsed, blocks: blocks.seen.length - first }));
}
assert.deepEqual(await protocol.brokenInvariants(), []);
await blocks.stop();
chain.disconnect();
