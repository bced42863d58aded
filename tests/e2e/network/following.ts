// Measures the processor time of stock wasmd and marschaind while both follow the same validator. They get its transactions
// by gossip, and its blocks by consensus. Prints the rows of a table. Used by scripts/bench chain.

import assert from "node:assert/strict";

import * as chain from "../chain.ts";
import { Contender, poll } from "./contender.ts";
import { until } from "./control.ts";
import { type Action, mint } from "./crowd.ts";
import { printRows, workRows } from "./figures.ts";
import { count, kinds, rounds, sign, size, verify } from "./workload.ts";

/** This many mints fill most of a production block. */
const PER_BLOCK = 200;

const proposer = new Contender("proposer", 2);
const [wasmd, marschaind] = [new Contender("wasmd", 1), new Contender("marschaind", 0)];

interface Tally {
  node: Contender;
  /** The node's processor time at the start, and after each round. */
  times: number[];
  /** How many transactions were seen in its mempool. Gossip skips those that are in a block already. */
  gossiped: number;
}

/** Returns a round's transactions for each block and connection. */
async function signRound(...mix: Action[]): Promise<string[][][]> {
  const blocks = [];
  for (let left = count; left > 0; left -= PER_BLOCK)
    blocks.push(await sign(Math.min(left, PER_BLOCK), ...mix));
  return blocks;
}

/** Sends transactions right after a block, so that gossip has time, and waits until both followers have indexed them. */
async function follow(lists: string[][], both: readonly Tally[]): Promise<void> {
  const last = await proposer.height();
  await poll("a new block", async () => (await proposer.height()) > last);
  const sending = proposer.send(lists);
  let isIncluded = false;
  async function include(): Promise<void> {
    await proposer.indexed(await sending);
    isIncluded = true;
  }
  async function watch(tally: Tally): Promise<void> {
    let [seen, before] = [0, 0];
    // Rarely, because the answers count as the node's work.
    await until(
      `gossip to ${tally.node.name}`,
      120,
      async () => {
        const waiting = await tally.node.waiting();
        seen += Math.max(0, waiting - before);
        before = waiting;
        return isIncluded && waiting === 0;
      },
      100,
    );
    tally.gossiped += seen;
    await tally.node.indexed(await sending);
  }
  await Promise.all([include(), ...both.map(watch)]);
}

/** Returns the rows for some rounds, in which the actions take turns. */
async function measure(number: number, ...mix: Action[]): Promise<string[][]> {
  const signed = [];
  for (let round = 0; round < number; round++) signed.push(await signRound(...mix));
  const begin = async (node: Contender): Promise<Tally> => {
    await node.record();
    return { node, times: [node.processor()], gossiped: 0 };
  };
  const both = await Promise.all([begin(wasmd), begin(marschaind)]);
  for (const blocks of signed) {
    if (mix.includes(mint)) await proposer.feed();
    for (const lists of blocks) await follow(lists, both);
    for (const { node, times } of both) times.push(node.processor());
  }

  const sent = number * count;
  const last = await proposer.height();
  const end = async ({ node, times, gossiped }: Tally) => {
    const mean = ((await node.settle()) - (times[0] ?? NaN)) / sent;
    // A node takes the next block only if its hashes of the state and of the results are the validator's.
    await poll(`the next block on ${node.name}`, async () => (await node.height()) > last);
    const costs = times.slice(1).map((time, round) => (time - (times[round] ?? NaN)) / count);
    return {
      costs,
      mean,
      blocks: await verify(node, sent),
      share: `${((100 * gossiped) / sent).toFixed(0)}%`,
    };
  };
  const [stock, ours] = await Promise.all([end(both[0]), end(both[1])]);
  assert.deepEqual(ours.blocks, stock.blocks);
  return [...workRows(stock, ours), ["seen in the mempool", stock.share, ours.share, ""]];
}

// To warm up.
await measure(1, ...kinds.map(({ action }) => action));
for (const { kind, action } of kinds) {
  const rows = await measure(rounds, action);
  console.error(`${kind}, following: ${rows[0]?.join(", ")}`);
  printRows(size, kind, rows);
}
chain.disconnect();
