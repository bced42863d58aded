import assert from "node:assert/strict";
import { cp, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { HyperlaneError } from "mars-sdk/hyperlane";
import { toHex } from "viem";
import { Chain } from "../../src/verify/chain.ts";
import { PINNED, readPublished } from "../../src/verify/registry.ts";
import { Report } from "../../src/verify/report.ts";
import { temporaryFolder } from "./fixtures.ts";

it("verify refuses a node that lags", async () => {
  const behind = (seconds: number) =>
    Chain.atHead({
      request: async () => ({ number: "0x7", timestamp: toHex(Math.round(Date.now() / 1000) - seconds) }),
    });
  assert.equal((await behind(60)).head, 7n);
  await assert.rejects(behind(3_700), { code: "unreadable", message: /s old, more than 3600 s/ });
});

it("a mistyped route gives no verdict, and a failure outweighs that", async () => {
  const report = new Report();
  await report.check("terms", "", () => Promise.reject(new HyperlaneError("unknown_chain", "")));
  assert.equal(report.verdict, "unknown");
  await report.check("pairing", "", () => Promise.reject(new HyperlaneError("wrong_tree", "")));
  assert.equal(report.verdict, "failed");
});

it("a voter's registry has the pinned validators, unless it lists its own", async (test) => {
  const folder = await temporaryFolder(test);
  const file = join(folder, "chains/ethereum/validators.yaml");
  const read = () => readPublished("ethereum", folder);
  assert.throws(read, /has no chains\/ethereum\/metadata.yaml/);
  await cp(PINNED, folder, { recursive: true });
  await rm(file);
  assert.deepEqual(read(), readPublished("ethereum"));

  const address = `0x${"12".repeat(20)}`;
  await writeFile(file, `threshold: 1\nvalidators: [${address}]`);
  assert.deepEqual(read().validators, [address]);
  await writeFile(file, "threshold: 1\nvalidators: [0x12]");
  assert.throws(read, /no valid validators/);
});
