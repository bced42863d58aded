// Deploys other projects' contracts, as scripts/tools/build-peers compiles them.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after } from "node:test";

import type { Coin } from "mars-sdk";

import * as chain from "./chain.ts";

const peers = process.env["MARS_PEERS"] ?? assert.fail("MARS_PEERS is not set: use tests/e2e/run");
/** Founds the other project, and has no role in ours. */
export const founder = chain.address("minter");
const client = await chain.connect("minter");
after(() => client.disconnect());

export const query = (contract: string, msg: object) => chain.reader.queryContractSmart(contract, msg);
export const execute = (contract: string, msg: object, funds: Coin[] = []) =>
  client.execute(founder, contract, msg, chain.gasFactor, "", funds);
export const give = (to: string, coins: Coin[]) => client.sendTokens(founder, to, coins, chain.gasFactor);
export const store = async (file: string | URL) =>
  (await client.upload(founder, readFileSync(file), chain.gasFactor)).codeId;
export const code = (name: string) => store(join(peers, `${name}.wasm`));
export const instantiate = async (codeId: number, msg: object) =>
  (await client.instantiate(founder, codeId, msg, "other project", chain.gasFactor)).contractAddress;
