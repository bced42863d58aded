import assert from "node:assert/strict";
import { cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { it } from "node:test";
import { HyperlaneError } from "mars-sdk/hyperlane";
import type { RouteTerms } from "mars-sdk/schema/hyperlane";
import { toHex, zeroAddress } from "viem";
import { inCheckout } from "../../src/dev/checkout.ts";
import { connectEvm } from "../../src/evm.ts";
import { Chain } from "../../src/verify/chain.ts";
import { EARLIER_RELEASES } from "../../src/verify/contract.ts";
import { PINNED, readPublished } from "../../src/verify/registry.ts";
import { Report } from "../../src/verify/report.ts";
import { whyOutdated } from "../../src/verify/subject.ts";
import { serve, temporaryFolder } from "./fixtures.ts";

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

it("verify recognizes a revert that only the error's data names", async (test) => {
  const error = { code: -32015, message: "VM execution error", data: "revert" };
  const result = { number: "0x7", timestamp: toHex(Math.round(Date.now() / 1000)) };
  const answers = [{ result }, { error }, { error: { ...error, data: "missing trie node" } }];
  const { url } = await serve(test, (_, response) => response.end(JSON.stringify(answers.shift())));
  const chain = await Chain.atHead(connectEvm(url));
  assert.equal(await chain.tryRead(zeroAddress, "paused"), undefined);
  await assert.rejects(chain.tryRead(zeroAddress, "paused"), /VM execution error/);
});

it("verify knows the contract of every earlier release", async () => {
  const listed = await readFile(inCheckout("packages/mars-deploy/assets/releases.txt"), "utf8");
  const releases = listed.matchAll(/^(\S+) +(\w+) +mars_hyperlane\.wasm$/gm);
  assert.deepEqual(
    EARLIER_RELEASES,
    Object.fromEntries(Array.from(releases, ([, version, sum]) => [version, sum])),
  );
});

it("verify says why a proposal is outdated", () => {
  const terms = { revision: 2, router: "ab", threshold: 3, out: "5" } as RouteTerms;
  for (const [status, changes, reason] of [
    ["active", { out: "0" }, /^$/],
    ["active", { threshold: 4, revision: 3 }, /^$/],
    ["executed", { router: "AB" }, /^$/],
    ["executed", { out: "0" }, /in force differ in out$/],
    ["vetoed", {}, /no longer .* vetoed/],
    ["ready", { revision: 1 }, /revision is 1, less than 2/],
    ["ready", { threshold: 4 }, /revision is 2, less than 3/],
    ["ready", { router: "cd" }, /another token/],
  ] as const) {
    assert.match(whyOutdated(status, { ...terms, ...changes }, { terms, sent: "1" }) ?? "", reason);
  }
});
