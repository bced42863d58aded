// The validators execute a block during its votes, after a trial run or a lost round, and beside admissions and queries.
// Nodes that get only the decided blocks must have the same results. Consensus itself never compares events.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import type { TestContext } from "node:test";

import { height, network, until } from "./control.ts";
import { enableStateSync, FullNode, SOURCE } from "./full-node.ts";
import { type BlockResults, rpc } from "./rpc.ts";

const SNAPSHOT_INTERVAL = 10;

async function firstBlock(node: number): Promise<number> {
  const { sync_info } = await rpc<{ sync_info: { earliest_block_height: string } }>(node, "status");
  return Number(sync_info.earliest_block_height);
}

async function restartSource(...flags: string[]): Promise<void> {
  await network("kill", `mars-${SOURCE}`);
  await network("start", `mars-${SOURCE}`, ...flags);
}

/** A node that has only the genesis. */
export const fromGenesis = () => new FullNode(4);

/** A node that has restored a new snapshot. It is stopped again, so that it leaves the processor to the validators. */
export async function fromSnapshot(): Promise<FullNode> {
  await restartSource(
    `--state-sync.snapshot-interval=${SNAPSHOT_INTERVAL}`,
    "--state-sync.snapshot-keep-recent=100",
  );
  const start = await height(SOURCE);
  // It takes two more blocks to verify a snapshot.
  await until("a snapshot", 300, async () => (await height(SOURCE)) > start + SNAPSHOT_INTERVAL + 2);
  const node = new FullNode(5);
  await enableStateSync(node.number);
  const first = await node.runPast(start, () => firstBlock(node.number));
  assert.ok(first > 1, "the node has restored a snapshot");
  await restartSource();
  return node;
}

async function results(node: number, block: number): Promise<BlockResults> {
  const found = await rpc<BlockResults>(node, "block_results", { height: String(block) });
  assert.ok(found.app_hash, `mars-${node} has no hash for block ${block}`);
  return found;
}

const digest = (value: object) => createHash("sha256").update(JSON.stringify(value)).digest("hex");

/** Compares the hash, gas and events of all blocks so far, on the validators and on these nodes. */
export async function assertAgreement(t: TestContext, ...others: FullNode[]): Promise<void> {
  const last = await height();
  // A node takes long to encode the events of a full block, so the first one does it only once.
  const expected: string[] = [];
  async function compare(node: number): Promise<void> {
    await until(`block ${last}`, 300, async () => Math.min(await height(), await height(node)) > last);
    const first = await firstBlock(node);
    let count = 0;
    for (let block = first; block <= last; block++) {
      const found = await results(node, block);
      expected[block] ??= digest(await results(0, block));
      try {
        if (digest(found) !== expected[block]) assert.deepEqual(found, await results(0, block));
      } catch (cause) {
        throw new Error(`mars-${node} and mars-0 disagree on block ${block}`, { cause });
      }
      count += found.txs_results?.length ?? 0;
    }
    assert.ok(count > 0, `mars-${node} has executed no transaction`);
    t.diagnostic(`mars-${node} agrees with mars-0 on blocks ${first} to ${last}, with ${count} transactions`);
  }
  for (const validator of [1, 2, 3]) await compare(validator);
  for (const node of others) await node.runPast(last, () => compare(node.number));
}
