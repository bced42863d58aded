// Measures how long transactions take until they are final, while many accounts send payments, mints and swaps. Each
// account waits until its transaction is final before it sends the next one. Used by scripts/bench network.

import assert from "node:assert/strict";
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { Blocks } from "./blocks.ts";
import { height } from "./control.ts";
import { crowd, mint, payment, type Sender, swap } from "./crowd.ts";

const validators = Number(process.env["LOAD_VALIDATORS"]);
/** Rows are appended to the table in this file. */
const table = process.env["LOAD_TABLE"] ?? assert.fail("LOAD_TABLE is not set");
const STEP_MS = 10_000;
/** What the accounts do in turn, with its gas limit. */
const actions = [
  [payment, 120_000],
  [swap, 250_000],
  [mint, 400_000],
] as const;

/** Sends `rate` transactions per second, and returns their milliseconds. If no account is free, that wait counts too. */
async function step(senders: Sender[], blocks: Blocks, rate: number): Promise<number[]> {
  const [start, waits] = [Date.now(), [] as number[]];
  let count = 0;
  await Promise.all(
    senders.map(async (sender) => {
      while (count < (rate * STEP_MS) / 1000) {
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
for (const rate of [10, 50, 100, 200]) {
  const [first, start] = [blocks.seen.length, Date.now()];
  const waits = await step(senders, blocks, rate);
  const block = (Date.now() - start) / (blocks.seen.length - first);
  const percentiles = [50, 95, 99].map(
    (percent) => waits[Math.ceil((waits.length * percent) / 100) - 1] ?? 0,
  );
  const row = [validators, rate, ...[...percentiles, block].map((ms) => (ms / 1000).toFixed(2))];
  console.log(row.join("  "));
  appendFileSync(table, `| ${row.join(" | ")} |\n`);
}
assert.deepEqual(await protocol.brokenInvariants(), []);
await blocks.stop();
chain.disconnect();
