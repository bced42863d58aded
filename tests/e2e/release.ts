// The next release of a contract, for tests of migrations.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import * as chain from "./chain.ts";

/** The code in artifacts/FILE with a higher patch version. */
export function nextRelease(file: string): { wasm: Buffer; version: string } {
  const read = (path: string) => readFileSync(new URL(path, chain.repository));
  const wasm = read(`artifacts/${file}`);
  // All contracts have the same version.
  const current: string = JSON.parse(read("schema/mars-oracle.json").toString()).contract_version;
  const version = current.replace(/[0-8]$/, (patch) => String(Number(patch) + 1));
  const at = wasm.indexOf(current);
  assert(version !== current, `${current} can be incremented in place`);
  assert(at >= 0 && at === wasm.lastIndexOf(current), `${file} contains its version once`);
  wasm.write(version, at, "latin1");
  return { wasm, version };
}
