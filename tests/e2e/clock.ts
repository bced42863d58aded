// Moves the time of the chain under test forward.

import { readFileSync, writeFileSync } from "node:fs";

import * as chain from "./chain.ts";
import { output } from "./marsd.ts";
import { oracle } from "./protocol.ts";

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
  await chain.eventually("new prices", 60, async () => {
    const { feeds }: { feeds: { time: number }[] } = await chain.reader.queryContractSmart(oracle, question);
    return feeds.length === 3 && feeds.every((report) => report.time >= time);
  });
}

/** Moves the time to `target` or later, and waits until the prices are fresh again. */
export async function moveTo(target: number): Promise<void> {
  const seconds = target - (await chain.now());
  if (seconds > 0) {
    if (file === undefined) await output("dev", "time", "increase", `${seconds}s`);
    else writeFileSync(file, String(ahead(file) + seconds));
  }
  await chain.eventually(`the time ${target}`, 30, async () => (await chain.now()) >= target);
  await pricesSince(target);
}
