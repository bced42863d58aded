// A chain that restarts from its exported state. Afterwards the old chain continues, as if this had not happened.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, describe, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import * as chain from "../chain.ts";
import { pricesSince } from "../clock.ts";
import { output } from "../marsd.ts";
import { amountsMatch, booksHold, settled } from "./books.ts";
import { file, home, latest, network, run, timed, until } from "./control.ts";
import * as orbit from "./orbit.ts";
import { balance, send, transfer } from "./transfer.ts";

const validators = ["mars-0", "mars-1", "mars-2", "mars-3"];
const state = ["data", "wasm", "config/genesis.json"];
const stop = () => Promise.all(validators.map((node) => network("kill", node).catch(() => {})));
const start = () => Promise.all(validators.map((node) => network("start", node)));

/** Starts a new chain with the state of the old one. */
async function restart(): Promise<void> {
  await stop();
  const exported = join(home, "exported.json");
  await run(file("engine/bin/wasmd"), [
    "export",
    "--home",
    join(home, "mars-0"),
    "--output-document",
    exported,
  ]);
  const genesis = JSON.parse(readFileSync(exported, "utf8"));
  // The first block has this time.
  genesis.genesis_time = new Date().toISOString();
  for (const node of validators) {
    for (const part of state) renameSync(join(home, node, part), join(home, node, `${part}.old`));
    writeFileSync(join(home, node, "config/genesis.json"), JSON.stringify(genesis));
    mkdirSync(join(home, node, "data"));
    writeFileSync(
      join(home, node, "data/priv_validator_state.json"),
      '{"height": "0", "round": 0, "step": 0}',
    );
  }
  rmSync(exported);
  await start();
}

describe("the exported state of mars", () => {
  after(async () => {
    if (!existsSync(join(home, "mars-0/data.old"))) return;
    await network("kill", "relayer").catch(() => {});
    await stop();
    for (const node of validators) {
      for (const part of state) {
        rmSync(join(home, node, part), { recursive: true, force: true });
        renameSync(join(home, node, `${part}.old`), join(home, node, part));
      }
    }
    await start();
    await network("start", "relayer");
    await booksHold();
  });

  test("is that of a new chain: what comes home arrives, what leaves is refunded", async (t) => {
    await send("3USDM");
    await settled();
    await network("kill", "relayer");
    await orbit.send({ amount: 2_000_000n });
    const before = await balance();
    const { latest_block_height: height } = await latest();
    await timed(t, "restarted", restart);
    assert.ok(Number((await latest()).latest_block_height) > Number(height));
    assert.equal(await balance(), before);

    await pricesSince((await chain.now()) - 30);
    await output(...transfer("1USDM"), "--expires", "60s");
    assert.equal(await balance(), before - 1_000_000n);
    await sleep(65_000);
    await network("start", "relayer");
    const both = async () => (await balance()) === before + 2_000_000n;
    t.diagnostic(`arrived and refunded after ${await until("both transfers", 90, both)} s`);
    await amountsMatch();
    assert.ok((await chain.reader.getHeight()) > Number(height));
  });
});
