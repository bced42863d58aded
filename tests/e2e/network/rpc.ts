// JSON-RPC without a client library, whose decoding would compete with the nodes for the processor.

import { request } from "node:http";
import { json } from "node:stream/consumers";

import { validatorRpc } from "./control.ts";

/** The result of `broadcast_tx_sync`. */
export interface Checked {
  code: number;
  log: string;
}

/** The result of `block_results`. */
export interface BlockResults {
  app_hash: string | null;
  txs_results: (Checked & { gas_wanted: string; gas_used: string })[] | null;
}

/** Calls a method of a validator up to ten times. Each request has its own connection, because a node closes idle ones. */
export async function batch<T>(node: number, method: string, calls: object[]): Promise<T[]> {
  const body = await new Promise((resolve, reject) => {
    request(validatorRpc(node), { method: "POST", agent: false }, (answer) => resolve(json(answer)))
      .on("error", reject)
      .end(JSON.stringify(calls.map((params, id) => ({ jsonrpc: "2.0", id, method, params }))));
  });
  return ([body].flat() as { result: T; error?: unknown }[]).map(({ result, error }) => {
    if (error !== undefined) throw new Error(`${method}: ${JSON.stringify(error)}`);
    return result;
  });
}

export const rpc = async <T>(node: number, method: string, params: object = {}) =>
  (await batch(node, method, [params]))[0] as T;
