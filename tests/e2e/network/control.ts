// Controls the processes of scripts/network, and watches the heights of its validators.

import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import type { TestContext } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import * as chain from "../chain.ts";

export const run = promisify(execFile);
export const file = (path: string) => fileURLToPath(new URL(path, chain.repository));
export const setting = (name: string) => process.env[name] ?? assert.fail(`${name} is not set`);
export const home = process.env["NETWORK_HOME"] ?? assert.fail("NETWORK_HOME is not set: run tests/network");
const offset = process.env["NETWORK_OFFSET"] ?? "0";
const port = (number: number) => `127.0.0.1:${27000 + Number(offset) + number}`;

export const validatorRpc = (node: number) => `http://${port(node)}`;
export const peerAddress = (node: number) => port(10 + node);
export const validatorRest = (node: number) => `http://${port(30 + node)}`;
export const marsRest = validatorRest(0);
export const proxyAddress = port(40);
export const orbitRpc = `http://${port(50)}`;
export const orbitRest = `http://${port(80)}`;
/** Injective takes the place of orbit. */
export const [injectiveRpc, injectiveRest] = [orbitRpc, orbitRest];
export const keeperMetrics = `http://${port(203)}/metrics`;

/** Runs a verb of scripts/network. */
export async function network(...args: string[]): Promise<void> {
  await run(file("scripts/network"), [...args, "--home", home, "--port-offset", offset]);
}

export async function get<T>(url: string): Promise<T> {
  const answer = await fetch(url, { signal: AbortSignal.timeout(5000) });
  assert.ok(answer.ok, `${url}: ${answer.status}`);
  return (await answer.json()) as T;
}

/** Waits until a condition holds. Queries may fail in between, because nodes are down. Returns the time in seconds. */
export async function until(
  what: string,
  limit: number,
  holds: () => Promise<boolean>,
  pauseMs = 200,
): Promise<string> {
  const start = Date.now();
  const elapsed = () => (Date.now() - start) / 1000;
  while (!(await holds().catch(() => false))) {
    assert.ok(elapsed() < limit, `timed out after ${limit} s waiting for ${what}`);
    await sleep(pauseMs);
  }
  return elapsed().toFixed(1);
}

/** Reports how long an action takes. */
export async function timed(t: TestContext, what: string, action: () => Promise<unknown>): Promise<void> {
  const start = Date.now();
  await action();
  t.diagnostic(`${what} after ${((Date.now() - start) / 1000).toFixed(1)} s`);
}

interface Block {
  latest_block_height: string;
  latest_block_time: string;
}

export async function latest(node = 0): Promise<Block> {
  return (await get<{ result: { sync_info: Block } }>(`${validatorRpc(node)}/status`)).result.sync_info;
}
export const height = async (node = 0) => Number((await latest(node)).latest_block_height);

/** Checks that a chain produces blocks. Returns the time per block in seconds. */
export async function producesBlocks(node = 0): Promise<string> {
  const first = await height(node);
  const seconds = await until("new blocks", 60, async () => (await height(node)) >= first + 5);
  return (Number(seconds) / ((await height(node)) - first)).toFixed(2);
}

/** Checks that a chain produces no blocks. */
export async function isHalted(node = 0): Promise<void> {
  await sleep(4000);
  const last = await height(node);
  await sleep(6000);
  assert.equal(await height(node), last);
}

/** Waits for new blocks. Returns the time in seconds. */
export async function continues(node = 0): Promise<string> {
  const last = await height(node);
  return until("new blocks", 90, async () => (await height(node)) > last + 1);
}
