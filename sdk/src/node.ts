// Reads state and time from a node.

import type { Network } from "./network.js";
import type { Query } from "./query.js";
import { NodeError, type Rpc } from "./rpc.js";
import { sleep } from "./sleep.js";
import { fromBase64 } from "./wire.js";

/** Anything that sends queries, such as `Mars`. */
export type Querier = { query<T>(query: Query<T>): Promise<T> };

type Abci = { response: { code?: number; log?: string; value?: string | null; height?: string } };
type Status = {
  node_info: { network: string };
  sync_info: { latest_block_height: string; latest_block_time: string };
};

/** The chain ran a query, and it failed. Any other `NodeError` may be the fault of this node alone. */
export class QueryFailed extends NodeError {}

/** How often, and every how many milliseconds, a node is polled for a block that it does not have yet. */
const LAG_RETRIES = 6;
const LAG_WAIT = 300;

async function ask(rpc: Rpc, { path, data }: Query<unknown>, height: number): Promise<Abci["response"]> {
  const params = { path, data, prove: false, ...(height > 0 && { height: String(height) }) };
  for (let retries = LAG_RETRIES; ; retries--) {
    const { response } = await rpc.batched<Abci>("abci_query", params);
    if (!response.code) return response;
    const log = response.log || `The node responded with code ${response.code}.`;
    if (retries === 0 || !/height in the future/.test(log)) throw new QueryFailed(log);
    await sleep(LAG_WAIT);
  }
}

/** Sends a query, by default for the newest block. All of its pages are read from the same block. */
export async function runQuery<T>(
  rpc: Rpc,
  query: Query<T>,
  height = 0,
): Promise<{ value: T; height: number }> {
  if (query.derived !== undefined) {
    const found = await runQuery(rpc, query.derived.from, height);
    return { ...found, value: query.derived.turn(found.value) };
  }
  let response: Abci["response"];
  try {
    response = await ask(rpc, query, height);
  } catch (error) {
    const shorter = error instanceof NodeError && /out of gas/.test(error.message) && query.shorter?.();
    if (!shorter) throw error;
    return runQuery(rpc, shorter, height);
  }
  const at = height || Number(response.height ?? 0);
  const bytes = fromBase64(response.value ?? "");
  const value = query.read(bytes);
  const next = query.more?.(value, bytes);
  if (next === undefined) return { value, height: at };
  if (next.data === query.data) throw new NodeError("The node repeats a page of a list.");
  return runQuery(rpc, next, at);
}

/** The node's newest block, with its time in seconds. */
export async function latestBlock(rpc: Rpc): Promise<{ chainId: string; height: number; time: number }> {
  const { node_info, sync_info } = await rpc.call<Status>("status");
  return {
    chainId: node_info.network,
    height: Number(sync_info.latest_block_height),
    time: Date.parse(sync_info.latest_block_time) / 1000,
  };
}

/** The time of a block made now, in whole seconds. The newest block of an idle chain can be much older. */
export const nextTime = (rpc: Rpc, network: Network): Promise<number> =>
  timeAfter(rpc, network, () => latestBlock(rpc));

/** `nextTime`, for a caller that asks for the newest block anyway. */
export async function timeAfter(
  rpc: Rpc,
  network: Network,
  newest: () => Promise<{ time: number }>,
): Promise<number> {
  // A chain with developer controls has a clock of its own. A proxy may block the method in any way.
  const info =
    network.file.network_type === "devnet" &&
    (await rpc.call<{ next_time: string }>("dev_nodeInfo").catch(() => undefined));
  if (info) return Math.floor(Date.parse(info.next_time) / 1000);
  return Math.floor(Math.max((await newest()).time, Date.now() / 1000));
}

/** Undefined if the node responds with an error. A node that cannot be reached is still a failure. */
export const unlessRefused = <T>(asked: Promise<T>): Promise<T | undefined> =>
  asked.catch((error) => {
    if (error instanceof NodeError) return undefined;
    throw error;
  });
