// Asks the nodes of the chain from which a voucher came.

import { type Network, type Querier, Rpc, runQuery } from "mars-sdk";
import { withNode } from "../reach";
import { escrowAccount, type Source, sourceOf } from "./source";
import { failedHere, Unchecked } from "./unchecked";

/** The time for a check with one node, milliseconds. */
const PATIENCE = 15_000;

/** `account` is the address of the escrow. */
export type Issuer = { source: Source; account: string; nodes: Rpc[] };

/** Fails with `Unchecked`. */
export async function issuerOf(here: Rpc, network: Network, voucher: string): Promise<Issuer> {
  const chain: Querier = { query: async (query) => (await runQuery(here, query)).value };
  const source = await sourceOf(chain, voucher).catch(failedHere);
  if (source === undefined) throw new Unchecked("unsupported");
  const file = withNode(network, source.chainId);
  if (file === undefined) throw new Unchecked("unlisted");
  const nodes = file.apis.rpc.map(({ address }) => new Rpc(address));
  return { source, account: escrowAccount(source, file.bech32_prefix), nodes };
}

/** The answers of the nodes that give one in time. Without any, a failed simulation outranks the other errors. */
export async function askEach<T>(
  nodes: Rpc[],
  ask: (there: Rpc, signal: AbortSignal) => Promise<T>,
): Promise<T[]> {
  const results = await Promise.allSettled(nodes.map((there) => inTime((signal) => ask(there, signal))));
  const answers = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
  if (answers.length > 0) return answers;
  const errors = results.flatMap((result) => (result.status === "rejected" ? [result.reason] : []));
  throw errors.find((error) => error instanceof Unchecked && error.reason === "unsimulated") ?? errors[0];
}

function inTime<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const signal = AbortSignal.timeout(PATIENCE);
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(new Unchecked("slow")));
    work(signal).then(resolve, reject);
  });
}
