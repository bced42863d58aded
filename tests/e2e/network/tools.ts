// The command lines of the relayer and of the validators.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { join } from "node:path";

import type { Event, IndexedTx } from "@cosmjs/stargate";

import * as chain from "../chain.ts";
import { file, home, run, validatorRpc } from "./control.ts";

const target = process.env["CARGO_TARGET_DIR"] ?? file("target");
export const hermesBinary = join(target, "relayer/bin/hermes");

/** Runs hermes with settings from the network's folder. Stop the relayer first, because it signs with the same key. */
export const hermes = (config: string, ...args: string[]) =>
  run(hermesBinary, ["--config", join(home, config), ...args]);

const client = file(existsSync(join(home, "is-mars-chain")) ? "engine/bin/marschaind" : "engine/bin/wasmd");

/** Runs the chain's own client with the keys of a validator, and returns its output. */
export async function wasmd(node: number, ...args: string[]): Promise<string> {
  const keys = ["--keyring-backend", "test", "--home", join(home, `mars-${node}`)];
  return (await run(client, [...args, ...keys])).stdout.trim();
}

export const validatorAddress = (node: number) =>
  wasmd(node, "keys", "show", "validator", "--address", "--bech", "val");

/** The flags of a transaction from the operator of a validator, without its fee. */
export const operator = [
  "--from",
  "validator",
  "--node",
  validatorRpc(0),
  "--chain-id",
  chain.network.chain_id,
  "--gas",
  "600000",
  "--yes",
  "--output",
  "json",
];

/** Sends a transaction as the operator of a validator, and waits until it has succeeded. */
export async function asOperator(node: number, gasPrice: string, ...args: string[]): Promise<IndexedTx> {
  const { code, raw_log, txhash } = JSON.parse(
    await wasmd(node, "tx", ...args, ...operator, "--gas-prices", gasPrice),
  );
  assert.equal(code, 0, raw_log);
  const tx = await chain.eventually(
    "the transaction",
    async () => (await chain.reader.getTx(txhash)) ?? false,
  );
  assert.equal(tx.code, 0, tx.rawLog);
  return tx;
}

/** An attribute of a transaction's first event of a type. */
export function attribute({ events }: { events: readonly Event[] }, type: string, key: string): string {
  const found = events.find((event) => event.type === type)?.attributes.find((one) => one.key === key);
  return found?.value ?? assert.fail(`the transaction has no ${type}.${key}`);
}
