// The files that `dev` takes from the repository.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Failure } from "../errors.ts";

export const inCheckout = (path: string): string => join(import.meta.dirname, "../../..", path);

/** A file of a development dependency. The type check runs without those, so it cannot be imported. */
export const installedJson = (path: string) =>
  JSON.parse(readFileSync(inCheckout(`hyperlane/node_modules/${path}`), "utf8"));

/** A file of deploy/hyperlane with its variables replaced, as `envsubst` does for operators. */
export function fillTemplate(name: string, values: Record<string, string | number | bigint>): string {
  return readFileSync(inCheckout(`deploy/hyperlane/${name}`), "utf8").replace(/\$\{(\w+)\}/g, (_, key) => {
    if (values[key] === undefined) throw new Failure("input", `${name} needs a value for ${key}.`);
    return String(values[key]);
  });
}

/** A test account of local Mars chains. */
export function testAccount(name: string): { mnemonic: string; index: number } {
  const accounts = readFileSync(inCheckout("packages/marsd/assets/accounts"), "utf8");
  const [, mnemonic] = /^mnemonic (.+)$/m.exec(accounts) ?? [];
  const [, index] = new RegExp(`^(\\d+) ${name} `, "m").exec(accounts) ?? [];
  if (!mnemonic || !index) throw new Failure("input", `There is no test account ${name}.`);
  return { mnemonic, index: Number(index) };
}
