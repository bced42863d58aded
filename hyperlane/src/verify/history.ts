// Reads contracts' logs backwards, until each one's creating transaction appears. Every constructor here emits a log,
// so a node that has dropped old logs cannot pass for complete. Neither an archive node nor a start block is needed.

import {
  type Address,
  type ContractEventName,
  getContractAddress,
  type Hex,
  isAddressEqual,
  parseEventLogs,
  type RpcLog,
  type RpcTransaction,
  toHex,
} from "viem";
import { reasonOf } from "../errors.ts";
import { events } from "./abi.ts";
import { type Chain, isThrottled, unreadable } from "./chain.ts";

/** The most blocks in one query. Each refusal halves the range, and `STREAK` answers in a row double it. */
const MAX_SPAN = 10_000n;
const STREAK = 20;
const MAX_QUERIES = 50_000;

type EventName = ContractEventName<typeof events>;
export type Creation = { from: Address; hash: Hex; input: Hex };

/** `logs` are oldest first. */
export type History = { logs: RpcLog[]; creations: Map<Address, Creation> };

/** Hyperlane's tree numbers its logs, which exposes a gap in a node's answers. `count` is as of the chain's head. */
export type Witness = { tree: Address; count: number };

export const eventsOf = <Name extends EventName>(logs: RpcLog[], contract: Address, ...eventName: Name[]) =>
  parseEventLogs({
    abi: events,
    eventName,
    logs: logs.filter(({ address }) => isAddressEqual(address, contract)),
  });

const byAge = (a: RpcLog, b: RpcLog) =>
  Number(a.blockNumber) - Number(b.blockNumber) || Number(a.logIndex) - Number(b.logIndex);

async function* rangesBackwards(chain: Chain, address: Address[]) {
  for (let [to, span, streak, queries] = [chain.head, MAX_SPAN, 0, 0]; to >= 0n; queries++) {
    if (queries === MAX_QUERIES)
      throw unreadable(`${MAX_QUERIES} queries for logs reached only block ${to}.`);
    const from = to < span ? 0n : to - span + 1n;
    try {
      const logs = await chain.ask<RpcLog[]>("eth_getLogs", {
        address,
        fromBlock: toHex(from),
        toBlock: toHex(to),
      });
      yield { from, logs: logs.toSorted(byAge) };
      to = from - 1n;
      if (++streak % STREAK === 0 && 2n * span <= MAX_SPAN) span *= 2n;
    } catch (error) {
      if (from === to || isThrottled(error))
        throw unreadable(`The node refuses the logs of block ${to} (${reasonOf(error)}).`);
      [span, streak] = [(to - from + 1n) / 2n, 0];
    }
  }
}

/** Only a transaction that does nothing else counts: what a factory ran cannot be read without a trace. */
async function creationIn(chain: Chain, logs: RpcLog[], contract: Address): Promise<Creation | undefined> {
  const first = logs.find(({ address }) => isAddressEqual(address, contract));
  if (first === undefined) return undefined;
  // Nodes keep blocks for longer than their index of hashes.
  const method = "eth_getTransactionByBlockHashAndIndex";
  const sent = await chain.ask<RpcTransaction | null>(method, first.blockHash, first.transactionIndex);
  if (sent === null) throw unreadable(`The node lacks the transaction ${first.transactionHash}.`);
  const created = !sent.to && getContractAddress({ from: sent.from, nonce: BigInt(sent.nonce) });
  return created === contract ? sent : undefined;
}

export async function readHistory(
  chain: Chain,
  contracts: Address[],
  { tree, count }: Witness,
  onProgress?: (block: bigint) => void,
): Promise<History> {
  const ranges: RpcLog[][] = [];
  const creations = new Map<Address, Creation>();
  const missing = () => contracts.filter((each) => !creations.has(each));
  let leaf = count;
  for await (const { from, logs } of rangesBackwards(chain, [...new Set([...contracts, tree])])) {
    for (const { args } of eventsOf(logs, tree, "InsertedIntoTree").reverse()) {
      if (args.index !== --leaf)
        throw unreadable(`The node omits logs, such as that of the tree's leaf ${leaf}.`);
    }
    ranges.push(logs.filter(({ address }) => !isAddressEqual(address, tree)));
    for (const contract of missing()) {
      const creation = await creationIn(chain, logs, contract);
      if (creation) creations.set(contract, creation);
    }
    if (missing().length === 0) return { logs: ranges.reverse().flat(), creations };
    onProgress?.(from);
  }
  throw unreadable(
    `No log leads to the creation of ${missing().join(", ")}. Either the node omits old logs, or a factory or foreign code created it.`,
  );
}
