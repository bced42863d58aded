// Measures how many transactions one validator can admit, execute and index in a second, and prints a line of JSON for each
// kind. Used by scripts/bench chain. All transactions are signed before the clock starts.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import * as chain from "../chain.ts";
import { output } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import { height, home, network } from "./control.ts";
import { type Action, crowd, mint, payment, type Sender, swap } from "./crowd.ts";
import { type BlockResults, batch, type Checked, rpc } from "./rpc.ts";

const count = Number(process.env["LOAD_COUNT"] ?? assert.fail("LOAD_COUNT is not set"));
const ROUNDS = 3;
/** Each has its own accounts, whose transactions must arrive in order. */
const CONNECTIONS = 8;
/** The most calls that a node takes in one request. */
const BATCH = 10;
/** Enough for a mint that closes an epoch. */
const GAS = 600_000;

/** Milliseconds of processor time that the node and this client have used, and of the clock. */
function times(): Record<"node" | "client" | "clock", number> {
  const [id] = readFileSync(join(home, "run/mars-0"), "utf8").split(" ");
  const [user, system] = readFileSync(`/proc/${id}/stat`, "utf8").split(" ").slice(13, 15);
  const own = process.cpuUsage();
  return {
    node: 10 * (Number(user) + Number(system)),
    client: (own.user + own.system) / 1000,
    clock: performance.now(),
  };
}

/** Returns batches, each with one transaction of every sender. */
async function sign(senders: Sender[], action: Action): Promise<string[][]> {
  const batches = [];
  while (batches.length * BATCH * CONNECTIONS < count) {
    batches.push(await Promise.all(senders.map((sender) => sender.sign([action(sender.address)], GAS))));
    // Lets idle connections close.
    await sleep(0);
  }
  return batches;
}

/** Sends the batches, and waits until the node has indexed the last transaction. */
async function send(batches: string[][]): Promise<void> {
  let hash = "";
  for (let txs of batches) {
    while (txs.length > 0) {
      const answers = await batch<Checked & { hash: string }>(
        0,
        "broadcast_tx_sync",
        txs.map((tx) => ({ tx })),
      );
      for (const { code, log } of answers)
        assert.ok(code === 0 || log.includes("the mempool is crowded"), log);
      hash = Buffer.from(answers.at(-1)?.hash ?? "", "hex").toString("base64");
      txs = txs.filter((_, index) => answers[index]?.code !== 0);
      if (txs.length > 0) await sleep(50);
    }
  }
  for (
    const end = Date.now() + 300_000;
    !(await rpc(0, "tx", { hash }).catch(() => false));
    await sleep(50)
  ) {
    assert.ok(Date.now() < end, "the last transaction is in no block");
  }
}

async function measure(
  groups: Sender[][],
  action: Action,
): Promise<Record<"gas" | "rate" | "node" | "client", number>> {
  const signed = await Promise.all(groups.map((senders) => sign(senders, action)));
  await output("keeper", "once", "feed", "--config", join(home, "client/keeper.toml"));
  const [sent, first, before] = [signed.flat(2).length, await height(), times()];
  await Promise.all(signed.map(send));
  const [after, last] = [times(), await height()];

  const gas = [];
  for (let block = first + 1; block <= last; block++) {
    const read = () =>
      rpc<BlockResults>(0, "block_results", { height: String(block) }).catch(() => undefined);
    for (const { code, log, gas_wanted, gas_used } of (await chain.eventually("a block's results", 60, read))
      .txs_results ?? []) {
      if (Number(gas_wanted) !== GAS) continue;
      assert.equal(code, 0, log);
      gas.push(Number(gas_used));
    }
  }
  assert.equal(gas.length, sent);
  const each = (of: keyof typeof after) => (after[of] - before[of]) / sent;
  return { gas: gas.at(-1) ?? 0, rate: 1000 / each("clock"), node: each("node"), client: each("client") };
}

// Encoding every block for its watcher would take a tenth of the node's time.
await network("kill", "keeper");
const senders = await crowd(CONNECTIONS * BATCH, 1);
const groups = Array.from({ length: CONNECTIONS }, (_, index) =>
  senders.slice(index * BATCH, (index + 1) * BATCH),
);
for (const [kind, action] of Object.entries({ payment, mint, swap })) {
  const rounds = [];
  while (rounds.length < ROUNDS) rounds.push(await measure(groups, action));
  const median = rounds.sort((one, other) => one.rate - other.rate)[Math.floor(ROUNDS / 2)];
  console.log(JSON.stringify({ kind, ...median }));
}
assert.deepEqual(await protocol.brokenInvariants(), []);
chain.disconnect();
