// A release without a plan is installed one validator at a time, so it must agree with the last one. Two of four
// validators switch to today's node on the same data, and every block then needs the votes of both binaries.
// tests/network --mixed runs this. MIXED_SECONDS shortens it.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, realpathSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { assertAgreement, fromGenesis } from "./agreement.ts";
import { Blocks } from "./blocks.ts";
import { file, height, home, network } from "./control.ts";
import { crowd, mint, payment, swap } from "./crowd.ts";

const SECONDS = Number(process.env["MIXED_SECONDS"] ?? 120);
const NODES = [0, 1, 2, 3];
const CROWD = 200;
/** Enough for a mint that closes an epoch. */
const GAS = 600_000;

function runsTodaysNode(node: number): boolean {
  const [id] = readFileSync(join(home, `run/mars-${node}`), "utf8").split(" ");
  return realpathSync(`/proc/${id}/exe`) === realpathSync(file("engine/bin/marschaind"));
}

async function switchToTodaysNode(node: number): Promise<void> {
  const current = join(home, `mars-${node}/cosmovisor/current`);
  mkdirSync(current, { recursive: true });
  symlinkSync(file("engine/bin"), join(current, "bin"));
  await network("kill", `mars-${node}`);
  await network("start", `mars-${node}`);
}

after(chain.disconnect);

test("two validators of the last release and two of today agree under load", async (t) => {
  for (const node of [2, 3]) if (!runsTodaysNode(node)) await switchToTodaysNode(node);
  assert.deepEqual(NODES.map(runsTodaysNode), [false, false, true, true]);

  const senders = await crowd(CROWD, NODES.length);
  const blocks = new Blocks(await height());
  t.after(() => blocks.stop());
  const end = Date.now() + 1000 * SECONDS;
  await Promise.all(
    senders.map(async (sender) => {
      do {
        for (const action of [payment, swap, mint]) {
          const included = await sender.send(blocks, [action(sender.address)], GAS);
          assert.equal(included?.code, 0, included?.log ?? "a transaction was dropped");
        }
      } while (Date.now() < end);
    }),
  );
  t.diagnostic(`the fullest block held ${Math.max(...blocks.seen.map((txs) => txs.length))} transactions`);

  assert.deepEqual(await protocol.brokenInvariants(), []);
  await assertAgreement(t, fromGenesis());
});
