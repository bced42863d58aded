// A validator whose disk is full. Only root can limit the size of a folder, so others cannot run this test.

import assert from "node:assert/strict";
import { cpSync, existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, describe, test } from "node:test";

import { alerted } from "./alerts.ts";
import { booksHold } from "./books.ts";
import { home, isHalted, network, producesBlocks, run, timed, until, validatorRpc } from "./control.ts";

const data = join(home, "mars-3/data");
const saved = `${data}.saved`;

describe("a validator", { skip: process.getuid?.() !== 0 && "needs root" }, () => {
  after(async () => {
    await network("kill", "mars-3").catch(() => {});
    if (existsSync(saved)) {
      await until("the end of the node", 10, () => run("umount", [data]).then(() => true));
      rmSync(data, { recursive: true });
      renameSync(saved, data);
    }
    await network("start", "mars-3");
    await booksHold();
  });

  test("stops when its disk is full, and continues when there is space", async (t) => {
    await network("kill", "mars-3");
    const { stdout: used } = await run("du", ["--summarize", "--block-size=1K", data]);
    renameSync(data, saved);
    mkdirSync(data);
    await run("mount", ["-t", "tmpfs", "-o", `size=${parseInt(used, 10) + 32_768}k`, "tmpfs", data]);
    cpSync(saved, data, { recursive: true });
    await network("start", "mars-3");

    const filler = join(data, "filler");
    await assert.rejects(run("dd", ["if=/dev/zero", `of=${filler}`, "bs=4096"]), /No space left on device/);
    await isHalted(3);
    await producesBlocks();
    // Its last block must be 30 s old.
    await alerted(validatorRpc(3), /"kind":"node"/);

    rmSync(filler);
    await network("kill", "mars-3");
    await timed(t, "caught up", () => network("start", "mars-3"));
  });
});
