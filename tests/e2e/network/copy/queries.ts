// The queries of the contracts' schemas, and the answers of the node and of a copy.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

import { contractQuery, NodeError, runQuery } from "mars-sdk";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { file, run, setting } from "../control.ts";
import * as nginx from "./nginx.ts";
import { PROPOSALS } from "./state.ts";

export interface Question {
  name: string;
  address: string;
  message: object;
}
export type Answer = { data: unknown } | { error: string };

interface Schema {
  query: { oneOf: { properties: Record<string, { required?: string[] }> }[] };
}

/** Those that are not called mars-NAME. */
const SCHEMAS: Record<string, string> = {
  usdm: "usdm-cw20",
  xms: "xms-cw20",
  lp: "lp-cw20",
  bond: "mars-delegator",
};

/** A value for each argument, by its name or by CONTRACT.NAME. */
async function examples(height: number): Promise<Record<string, unknown>> {
  const { dates } = await chain.mars.query(chain.mars.network.query("fixed-income", { dates: {} }));
  const [usdc, xms] = [{ native: "uusdc" }, { cw20: protocol.xms }];
  const all = (names: string, value: unknown) =>
    Object.fromEntries(names.split(" ").map((name) => [name, value]));
  return {
    ...all("account address borrower merchant operator owner spender voter", chain.address("minter")),
    ...all("amount amount_out collateral lp units", "1000000"),
    ...all("asset offer", usdc),
    "fixed-income.asset": { native: "sats" },
    amounts: ["4000000", "1000000"],
    assets: [xms, usdc],
    date: dates[0]?.date,
    days: [1],
    height: height - 1,
    limit: 10,
    messages: [],
    pool: 1,
    pools: [1],
    proposal: PROPOSALS.params,
    route: [{ pool: 1, ask: xms }],
    size: { usdm: "100000000" },
    stable: false,
    usdm: "1000000000",
    windows: [1800],
  };
}

/** Every query of the network's contracts and of an LP token, if its required arguments have examples. */
export async function schemaQuestions(height: number): Promise<Question[]> {
  const values = await examples(height);
  const contracts = { ...chain.contracts, lp: { address: (await protocol.pool(1)).lp_token } };
  return Object.entries(contracts).flatMap(([contract, { address }]) => {
    const path = file(`schema/${SCHEMAS[contract] ?? `mars-${contract}`}.json`);
    const { query }: Schema = JSON.parse(readFileSync(path, "utf8"));
    return query.oneOf
      .flatMap(({ properties }) => Object.entries(properties))
      .filter(([, { required = [] }]) => required.every((field) => field in values))
      .map(([verb, { required = [] }]) => {
        const fields = required.map((field) => [field, values[`${contract}.${field}`] ?? values[field]]);
        return { name: `${contract} ${verb}`, address, message: { [verb]: Object.fromEntries(fields) } };
      });
  });
}

/** Keeps the contract's own words, without what the chain appends. */
const refusal = (log: string): Answer => ({ error: log.replace(/: query wasm contract failed.*/s, "") });

export async function askNode({ address, message }: Question, height: number): Promise<Answer> {
  try {
    return { data: (await runQuery(chain.mars.rpc, contractQuery(address, message), height)).value };
  } catch (error) {
    if (error instanceof NodeError) return refusal(error.message);
    throw error;
  }
}

/** Copies a block through nginx, with packages/mars-rehearsal/examples/query_copy.rs. */
export async function askCopy(questions: Question[], height: number): Promise<Answer[]> {
  const env = { MARSD_NETWORK: chain.networkFile, MARSD_NODE: nginx.url };
  const running = run(setting("QUERY_COPY"), [String(height)], { env });
  running.child.stdin?.end(JSON.stringify(questions.map(({ address, message }) => [address, message])));
  const lines = (await running).stdout.trimEnd().split("\n");
  assert.equal(lines.length, questions.length);
  return lines.map((line) => {
    const answer: Answer = JSON.parse(line);
    return "error" in answer ? refusal(answer.error) : answer;
  });
}
