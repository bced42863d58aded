// Reads data from the bundle of Hyperlane's CLI. The packages that it came from would add several hundred megabytes.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import type { Hex } from "viem";
import { inCheckout } from "../src/dev/checkout.ts";

const bundle = readFileSync(
  inCheckout("hyperlane/node_modules/@hyperlane-xyz/cli/bundle/index.js"),
  "latin1",
);

const find = (pattern: RegExp): string =>
  pattern.exec(bundle)?.[1] ?? assert.fail(`the CLI has no ${pattern}`);

/** The code that the CLI deploys on EVM chains. It has other builds for Tron and ZKsync. */
export const creationCode = (contract: string) =>
  find(
    new RegExp(`MODULE: \\S+/dist/typechain/\\S+/${contract}__factory\\.js.*?_bytecode = "(0x\\w+)"`, "s"),
  ) as Hex;

/** Hyperlane's default validators, by the name of the chain that they watch. */
export function defaultValidators(): Record<
  string,
  { threshold: number; validators: { address: string }[] }
> {
  const source = find(/(const AW_VALIDATOR_ALIAS = .*?const defaultMultisigConfigs = .*?\n};)/s);
  return structuredClone(runInNewContext(`${source} defaultMultisigConfigs`));
}
