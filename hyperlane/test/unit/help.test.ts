// To rewrite hyperlane/help: node --test --test-update-snapshots hyperlane/test/unit/help.test.ts

import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { it, type TestContext } from "node:test";
import { inCheckout } from "../../src/dev/checkout.ts";
import { Processes } from "../../src/dev/processes.ts";
import { temporaryFolder } from "./fixtures.ts";

const run = (program: string, ...args: string[]) =>
  new Processes().run(program, program, args, { env: { PATH: process.env.PATH } });

it("hyperlane/run shows the program's help in a checkout that can install nothing", async (test: TestContext) => {
  async function helpOf(...command: string[]): Promise<string> {
    const text = await run(process.execPath, inCheckout("hyperlane/src/main.ts"), ...command, "--help");
    test.assert.fileSnapshot(text, inCheckout(`hyperlane/help/${command[0] ?? "index"}.txt`), {
      serializers: [String],
    });
    return text;
  }
  const index = await helpOf();
  const commands = new Map<string, string>();
  for (const [name] of index.matchAll(/(?<=^ {2})\w+(?= \[options\])/gm))
    commands.set(name, await helpOf(name));

  const bare = await temporaryFolder(test);
  for (const path of ["hyperlane/run", "hyperlane/help", "scripts/tools"])
    await cp(inCheckout(path), join(bare, path), { recursive: true });
  const script = join(bare, "hyperlane/run");
  assert.equal(await run(script, "--help"), index);
  assert.equal(await run(script, "return", "1USDM", "-h"), commands.get("return"));
  assert.equal(await run(script, "help", "dev"), commands.get("dev"));
  await assert.rejects(run(script), /failed \(2\):\nUsage/);
});
