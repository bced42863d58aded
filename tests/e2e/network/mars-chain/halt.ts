// Takes the validators through the halt for a plan, each as Cosmovisor would: as soon as it writes upgrade-info.json.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";

import { toBech32 } from "@cosmjs/encoding";

import * as chain from "../../chain.ts";
import { height, until } from "../control.ts";
import { payment, Sender } from "../crowd.ts";
import { stoppedFor } from "../full-node.ts";
import { type Checked, rpc } from "../rpc.ts";
import { NODES } from "./proposals.ts";

/** One for each validator. */
const PAYERS = ["minter", "trader", "staker", "voter"] as const;
/** Much shorter than the votes on a block. */
const WATCH_MS = 5;

export interface Plan {
  name: string;
  height: number;
}

/** Sends payments that wait for the plan's block, and restarts each node. Every payment must arrive once. */
export async function crossHalt(plan: Plan, restart: (node: number) => Promise<void>): Promise<void> {
  const receiver = toBech32(chain.network.bech32_prefix, createHash("sha256").update(plan.name).digest());
  const payments = await Promise.all(
    PAYERS.map(async (role) => {
      const sender = await (await Sender.of(await chain.signer(role))).load();
      return sender.sign([payment(sender.address, receiver)], 200_000);
    }),
  );
  const pay = (node: number) => rpc<Checked>(node, "broadcast_tx_sync", { tx: payments[node] });

  await Promise.all(
    NODES.map(async (node) => {
      await until("the block before the plan's", 600, async () => (await height(node)) >= plan.height - 1);
      const { code, log } = await pay(node);
      assert.equal(code, 0, log);
      await until(`mars-${node} to stop`, 300, async () => stoppedFor(node) === plan.name, WATCH_MS);
      // A node stores a block once it is decided.
      assert.equal(await height(node), plan.height, `mars-${node} stopped before the block was decided`);
      const { total } = await rpc<{ total: string }>(node, "num_unconfirmed_txs");
      assert.notEqual(total, "0", `no transaction is waiting on mars-${node}`);
      await restart(node);
    }),
  );

  for (const node of NODES) {
    await until(`new blocks on mars-${node}`, 300, async () => (await height(node)) > plan.height + 2);
    // A restart empties the mempool, so a wallet sends again.
    const refusal = await pay(node).then(({ code, log }) => code !== 0 && log, String);
    if (refusal) assert.match(refusal, /account sequence mismatch|tx already exists in cache/);
  }
  const [received, sent] = [() => chain.coins(receiver, "uusdm"), 1_000n * BigInt(payments.length)];
  await until("the payments", 120, async () => (await received()) >= sent);
  assert.equal(await received(), sent);
}
