// Moves the time of the chain under test forward.

import { readFileSync, renameSync, writeFileSync } from "node:fs";

import * as chain from "./chain.ts";
import { output } from "./marsd.ts";
import { oracle } from "./protocol.ts";
import * as rules from "./rules.ts";

/** With wasmd: the file that says how many seconds the chain is ahead. */
const file = process.env["MARS_CLOCK"];

function ahead(file: string): number {
  try {
    return Number(readFileSync(file, "utf8"));
  } catch {
    return 0;
  }
}

/** Waits until all feeders, for which `scripts/start` or a keeper reports, have reported prices since a time. */
export async function pricesSince(time: number): Promise<void> {
  const question = { feeds: { asset: { native: "uusdc" } } };
  await chain.eventually("new prices", async () => {
    const { feeds }: { feeds: { time: number }[] } = await chain.reader.queryContractSmart(oracle, question);
    return feeds.length === 3 && feeds.every((report) => report.time >= time);
  });
}

/** Whether the time can be moved. A network of several validators has no such clock. */
export const canMove = async () => file !== undefined || (await chain.isEmbedded());

/** Moves the time to `target` or later, and waits until the prices are at most a minute old. */
export async function moveTo(target: number): Promise<void> {
  const seconds = target - (await chain.now());
  if (seconds > 0) {
    if (file === undefined) await output("dev", "time", "increase", `${seconds}s`);
    else {
      // The signer may read the file at any moment, so it must never be half written.
      writeFileSync(`${file}.new`, String(ahead(file) + seconds));
      renameSync(`${file}.new`, file);
    }
  }
  await chain.eventually(`the time ${target}`, async () => (await chain.now()) >= target);
  await pricesSince(target - 60);
}

/** Moves the time to the start of the next epoch. */
export const skipEpoch = async () =>
  moveTo((Math.floor((await chain.now()) / rules.epoch) + 1) * rules.epoch);

/** Calls `probe` until it returns a value, and skips to the next epoch whenever it does not. */
export async function skipEpochsUntil<T>(what: string, probe: () => Promise<T | false>): Promise<T> {
  for (let skipped = 0; skipped < 10; skipped++) {
    const found = await probe();
    if (found !== false) return found;
    await skipEpoch();
  }
  throw new Error(`ten epochs passed without ${what}`);
}
