// To rewrite hyperlane/help: node --test --test-update-snapshots hyperlane/test/unit/help.test.ts

import assert from "node:assert/strict";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { it, type TestContext } from "node:test";
import { inCheckout } from "../../src/dev/checkout.ts";
import { Processes } from "../../src/dev/processes.ts";
import { temporaryFolder } from "./fixtures.ts";

// It would change which variables the help names.
delete process.env.MARS_SOLANA_RPC;
const { program } = await import("../../src/program.ts");

const pages = new Map<string, string>();
for (const command of [program, ...program.commands]) {
  const name = command.parent ? command.name() : "index";
  const writeOut = (text: string) => pages.set(name, (pages.get(name) ?? "") + text);
  command.configureOutput({ writeOut, getOutHelpWidth: () => 80 }).outputHelp();
}

it("hyperlane/help is current; the first line of this test's file says how to update it", (test: TestContext) => {
  for (const [name, text] of pages)
    test.assert.fileSnapshot(text, inCheckout(`hyperlane/help/${name}.txt`), { serializers: [String] });
});

it("hyperlane/run shows it in a checkout that can install nothing", async (test) => {
  const bare = await temporaryFolder(test);
  for (const path of ["hyperlane/run", "hyperlane/help", "scripts/tools"])
    await cp(inCheckout(path), join(bare, path), { recursive: true });
  const run = (...args: string[]) => new Processes().run("run", join(bare, "hyperlane/run"), args);
  assert.equal(await run("--help"), pages.get("index"));
  assert.equal(await run("return", "1USDM", "-h"), pages.get("return"));
  assert.equal(await run("help", "dev"), pages.get("dev"));
  await assert.rejects(run(), /failed \(2\):\nUsage/);
});
