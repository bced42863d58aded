// What Hyperlane publishes. hyperlane/pinned holds a copy, which hyperlane/tools/pin.ts writes.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Address, getAddress, type Hex, isAddress, keccak256 } from "viem";
import { parse } from "yaml";
import { Failure } from "../errors.ts";

export const PINNED = join(import.meta.dirname, "../../pinned");

export const CORE = [
  "mailbox",
  "merkleTreeHook",
  "staticAggregationIsmFactory",
  "staticMessageIdMultisigIsmFactory",
] as const;

/** The contracts of a token that hold state or run in its proxy, with their names in Solidity. */
export const PARTS = {
  token: "TransparentUpgradeableProxy",
  implementation: "HypERC20",
  "proxy admin": "ProxyAdmin",
  "mint limit": "RateLimitedIsm",
  "pausable module": "PausableIsm",
  timelock: "TimelockController",
};
export type Part = keyof typeof PARTS;

/** The creation code of a contract, without its constructor's arguments. */
export type Build = { contract: string; source: string; bytes: number; keccak: Hex };

export type Published = Record<(typeof CORE)[number], Address> & {
  domain: number;
  validators: Address[];
  threshold: number;
};

/** Whether a transaction's input starts with a pinned build of a part. */
export function isPinnedCode(part: Part, input: Hex): boolean {
  const builds: Build[] = parse(readFileSync(join(PINNED, "code.yaml"), "utf8"));
  return builds.some(
    ({ contract, bytes, keccak }) =>
      contract === PARTS[part] && keccak256(input.slice(0, 2 + 2 * bytes) as Hex) === keccak,
  );
}

/** Hyperlane lists its validators in its SDK, so a clone of its registry has none. The pinned ones then apply. */
export function readPublished(chain: string, folder = PINNED): Published {
  const read = (name: string, ...folders: string[]) => {
    const file = join("chains", chain, `${name}.yaml`);
    const path = folders.map((each) => join(each, file)).find(existsSync);
    if (!path)
      throw new Failure("input", `${folder} has no ${file}. Pass --registry with a folder that does.`);
    // Other schemas take an address without quotes for a number.
    return Object(parse(readFileSync(path, "utf8"), { schema: "failsafe" }));
  };
  const invalid = (field: string): never => {
    throw new Failure("input", `${folder} has no valid ${field} for ${chain}.`);
  };
  const address = (field: string, value: string) => (isAddress(value) ? getAddress(value) : invalid(field));
  const { domainId } = read("metadata", folder);
  const addresses = read("addresses", folder);
  const { validators, threshold } = read("validators", folder, PINNED);
  const core = Object.fromEntries(CORE.map((name) => [name, address(name, addresses[name])]));
  return {
    ...(core as Pick<Published, (typeof CORE)[number]>),
    domain: Number(domainId) || invalid("domainId"),
    validators: [validators].flat().map((each) => address("validators", each)),
    threshold: Number(threshold) || invalid("threshold"),
  };
}
