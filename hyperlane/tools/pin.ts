// Writes hyperlane/pinned from the installed CLI and the release of Hyperlane's registry that it names.
// With --check, it only compares.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { type Hex, keccak256, size } from "viem";
import { parse, stringify } from "yaml";
import { installedJson } from "../src/dev/checkout.ts";
import { TIMELOCK_BUILD } from "../src/dev/local-evm.ts";
import { type Build, CORE, PARTS, PINNED } from "../src/verify/registry.ts";
import { creationCode, defaultValidators } from "./bundle.ts";

const CHAINS = ["avalanche", "ethereum", "fuji", "sepolia"];

const { check } = parseArgs({ options: { check: { type: "boolean" } } }).values;
const release = (name: string) => `${name}@${installedJson(`${name}/package.json`).version}`;
const cli = release("@hyperlane-xyz/cli");
const { devDependencies } = installedJson("@hyperlane-xyz/cli/package.json");
const registry = `@hyperlane-xyz/registry@${devDependencies["@hyperlane-xyz/registry"]}`;

function pin(file: string, source: string, value: unknown): void {
  const [path, text] = [
    join(PINNED, file),
    `# Written by hyperlane/tools/pin.ts from ${source}.\n${stringify(value)}`,
  ];
  if (check)
    assert.equal(readFileSync(path, "utf8"), text, `${path} is outdated: run hyperlane/tools/pin.ts`);
  else {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}

const build = (contract: string, source: string, code: Hex): Build => ({
  contract,
  source,
  bytes: size(code),
  keccak: keccak256(code),
});
const builds = [
  ...Object.values(PARTS).map((contract) => build(contract, cli, creationCode(contract))),
  build(PARTS.timelock, release("@openzeppelin/contracts"), installedJson(TIMELOCK_BUILD).bytecode),
];
// Tokens outlive the release that deployed them.
const earlier: Build[] = parse(readFileSync(join(PINNED, "code.yaml"), "utf8"));
const kept = earlier.filter(({ source }) => builds.every((each) => each.source !== source));
pin("code.yaml", "the creation code in these packages", [...kept, ...builds]);

const cwd = mkdtempSync(join(tmpdir(), "mars-pin-"));
try {
  const run = (program: string, ...args: string[]) => execFileSync(program, args, { cwd, encoding: "utf8" });
  const archive = run("npm", "pack", "--silent", "--ignore-scripts", registry).trim();
  const sets = defaultValidators();
  for (const chain of CHAINS) {
    for (const [file, fields] of Object.entries({ metadata: ["domainId"], addresses: CORE })) {
      const all = JSON.parse(run("tar", "-xzOf", archive, `package/dist/chains/${chain}/${file}.json`));
      pin(
        `chains/${chain}/${file}.yaml`,
        registry,
        Object.fromEntries(fields.map((name) => [name, all[name]])),
      );
    }
    const { threshold, validators } = sets[chain] ?? assert.fail(`${chain} has no validators`);
    pin(`chains/${chain}/validators.yaml`, cli, {
      threshold,
      validators: validators.map(({ address }) => address),
    });
  }
} finally {
  rmSync(cwd, { recursive: true });
}
