// Every export and type of each release is still there, in a form that its programs can use.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

import { breaks } from "./released/breaks.mjs";

const sdk = fileURLToPath(new URL("..", import.meta.url));
const archives = join(sdk, "test/released");

function filesOf(folder) {
  const built = readdirSync(join(folder, "dist"), { recursive: true }).map((name) => `dist/${name}`);
  const paths = ["package.json", ...built.filter((path) => path.endsWith(".d.ts"))];
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(folder, path), "utf8")]));
}

function released(archive) {
  const folder = mkdtempSync(join(tmpdir(), "mars-sdk-"));
  try {
    execFileSync("tar", ["-xJf", join(archives, archive), "-C", folder]);
    return filesOf(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each(readdirSync(archives).filter((name) => name.endsWith(".tar.xz")))(
  "the package keeps %s",
  (archive) => {
    expect(breaks(released(archive), filesOf(sdk))).toEqual([]);
  },
);

test("the entry points name their exports, so that none is released by accident", () => {
  const files = filesOf(sdk);
  expect(Object.keys(files).filter((path) => /^export (type )?\*/m.test(files[path]))).toEqual([]);
});

const first = released("0.16.0.tar.xz");

function breaksOfEdit(path, from, to) {
  expect(first[path]).toContain(from);
  return breaks(first, { ...first, [path]: first[path].replace(from, to) });
}

test.each([
  ["mars-sdk/wire toHex: no longer exported", "package.json", '"./wire"', '"./bytes"'],
  ["mars-sdk assetKey: no longer exported", "dist/network.d.ts", "const assetKey", "const keyOf"],
  ["mars-sdk/signing Sender: no longer exported", "dist/signing/index.d.ts", "{ Sender", "{ type Sender"],
  ["mars-sdk Mars.now: removed", "dist/mars.d.ts", "now()", "time()"],
  ["mars-sdk Mars.now.result: was number, is bigint", "dist/mars.d.ts", "Promise<number>", "Promise<bigint>"],
  ["mars-sdk Mars.now.parameter 1: now required", "dist/mars.d.ts", "now()", "now(height: number)"],
  ["mars-sdk Mars.stake.parameter 1: can no longer be string", "dist/mars.d.ts", " | string;", ";"],
  ["mars-sdk Mars.mint.parameter 2.tolerance: now required", "dist/mars.d.ts", "tolerance?", "tolerance"],
  ["mars-sdk Mars.swap.result.route: removed", "dist/mars.d.ts", "Pick<Trade", "Omit<Trade"],
  ["mars-sdk Quote.pays: now optional", "dist/mars.d.ts", "pays:", "pays?:"],
  ["mars-sdk Quote.pays: removed", "dist/mars.d.ts", "pays:", "fee: bigint } & { paid:"],
  ["mars-sdk Quote.calls: can now be null", "dist/mars.d.ts", "calls: Calls", "calls: Calls | null"],
  [
    "mars-sdk Unreachable: its struct has other parts",
    "dist/rpc.d.ts",
    "Unreachable extends Error",
    "Unreachable",
  ],
  [
    'mars-sdk/schema/governance Choice: can no longer be "abstain"',
    "dist/schema/governance.d.ts",
    '"abstain"',
    '"blank"',
  ],
  [
    "mars-sdk/schema/outbox ExecuteMsg.send.fee: now required",
    "dist/schema/outbox.d.ts",
    "coin: Coin;",
    "coin: Coin; fee: Coin;",
  ],
])("a break is found: %s", (expected, ...edit) => {
  expect(breaksOfEdit(...edit)).toContain(expected);
});

test.each([
  ["a method", "dist/mars.d.ts", "now()", "height(): number; now()"],
  ["an optional parameter", "dist/mars.d.ts", "now()", "now(height?: number)"],
  ["a field of a result", "dist/mars.d.ts", "pays:", "fee: bigint; pays:"],
  ["a part of an intersection", "dist/mars.d.ts", "pays:", "fee: bigint } & { pays:"],
  ["an error code", "dist/schema/treasury.d.ts", "type RefusalCode =", 'type RefusalCode = "later" |'],
  ["a query", "dist/schema/outbox.d.ts", "type QueryMsg =", "type QueryMsg = { later: { id: number } } |"],
  ["an answer", "dist/schema/outbox.d.ts", "config: ConfigResponse;", "config: ConfigResponse; later: Coin;"],
  ["an optional field of a query", "dist/schema/outbox.d.ts", "Record<string, never>", "{ id?: number }"],
])("a release may add %s", (_, ...edit) => {
  expect(breaksOfEdit(...edit)).toEqual([]);
});

test("a break is found behind typeof", () => {
  const [files, path] = [released("0.18.0.tar.xz"), "dist/explain.d.ts"];
  const edited = { ...files, [path]: files[path].replace(/(const FORMATS: {)/, "$1 later: string;") };
  expect(breaks(files, edited)).toEqual(["mars-sdk explainRefusal.parameter 2.formats.later: now required"]);
});

test.each([
  ["mars-sdk lossLimit.parameter 1.later: now required", "quotes: Q[];", "quotes: Q[]; later: Q;"],
  ["mars-sdk treasuryRefusal.result: can now be string", "=> Unavailable |", "=> string |"],
])("a break is found in a type that is written differently: %s", (expected, from, to) => {
  const [files, path] = [released("0.19.0.tar.xz"), "dist/trade/choose.d.ts"];
  const edited = { ...files, [path]: files[path].replace(from, to) };
  expect(breaks(released("0.18.0.tar.xz"), edited)).toContain(expected);
});
