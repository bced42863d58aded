// Validators that stop, lag behind or lose their connections.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:net";
import { join } from "node:path";
import { afterEach, describe, test } from "node:test";

import { output } from "../marsd.ts";
import { booksHold } from "./books.ts";
import {
  continues,
  file,
  height,
  home,
  isHalted,
  latest,
  network,
  producesBlocks,
  run,
  timed,
  until,
  validatorRpc,
} from "./control.ts";

const mint = () => output("tx", "treasury", "mint", "10USDC", "--from", "trader");

describe("validators", () => {
  afterEach(booksHold);

  test("two are killed: blocks wait for them", async (t) => {
    await network("kill", "mars-2");
    await network("kill", "mars-3");
    await isHalted();
    const starting = Promise.all([network("start", "mars-2"), network("start", "mars-3")]);
    t.diagnostic(`blocks after ${await continues()} s`);
    await starting;
  });

  test("the links between two pairs are cut: neither pair continues", async (t) => {
    await network("cut", "mars-0", "mars-1");
    await Promise.all([isHalted(0), isHalted(2)]);
    await network("heal");
    t.diagnostic(`blocks after ${await continues()} s`);
  });

  test("one is cut off: the others continue, and it catches up", async (t) => {
    await network("cut", "mars-3");
    await Promise.all([producesBlocks(0), isHalted(3)]);
    await network("heal");
    const head = await height();
    t.diagnostic(`caught up after ${await until("mars-3", 90, async () => (await height(3)) >= head)} s`);
  });

  test("one is paused: blocks continue, and it catches up", async (t) => {
    await network("pause", "mars-1");
    await producesBlocks();
    await timed(t, "caught up", () => network("resume", "mars-1"));
  });

  test("a second process cannot sign with the keys of a running validator", async () => {
    const second = [
      "start",
      "--home",
      join(home, "mars-0"),
      "--rpc.laddr",
      "tcp://127.0.0.1:0",
      "--p2p.laddr",
      "tcp://127.0.0.1:0",
      "--grpc.enable=false",
      "--api.enable=false",
    ];
    await assert.rejects(
      run(file("engine/bin/wasmd"), second, { timeout: 30_000 }),
      /resource temporarily unavailable/,
    );
    await producesBlocks();
  });

  test("the port of one is taken: its start fails with that reason", async () => {
    await network("kill", "mars-2");
    const other = createServer((socket) => socket.destroy()).listen(
      Number(new URL(validatorRpc(2)).port),
      "127.0.0.1",
    );
    try {
      await once(other, "listening");
      await assert.rejects(network("start", "mars-2"), /mars-2 exited: .*address already in use/);
    } finally {
      await once(other.close(), "close");
      await network("start", "mars-2");
    }
  });

  test("the clock of one is a minute ahead: the time of blocks stays right", async (t) => {
    await network("skew", "mars-3", "60");
    t.diagnostic(`${await producesBlocks()} s per block`);
    await mint();
    const time = Date.parse((await latest()).latest_block_time);
    assert.ok(time < Date.now() + 5_000, "blocks are ahead");
    await network("skew", "mars-3", "0");
  });
});
