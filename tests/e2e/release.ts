// The next release of a contract, for tests of migrations.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import * as chain from "./chain.ts";

/** The code in artifacts/FILE with a higher patch version. In the wasm, the version follows the contract's name. */
export function nextRelease(file: string, name: string): { wasm: Buffer; version: string } {
  const wasm = readFileSync(new URL(`artifacts/${file}`, chain.repository));
  const found = new RegExp(`${name}(\\d+\\.\\d+\\.)([0-8])`).exec(wasm.toString("latin1"));
  assert(found, `${file} has a version that can be incremented`);
  const version = `${found[1]}${Number(found[2]) + 1}`;
  wasm.write(`${name}${version}`, found.index, "latin1");
  return { wasm, version };
}
