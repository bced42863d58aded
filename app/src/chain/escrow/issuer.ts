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

/**
 * Returns a function that asks every node, and gives the finding of the greatest `severity`, where zero means fine.
 * A node's bad finding stands until that node gives another, so that its outage does not let the others overrule it.
 */
export function worstOfNodes<T>(severity: (finding: T) => bigint) {
  const standing = new Map<string, T>();
  return async (
    { source, nodes }: Issuer,
    ask: (there: Rpc, signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const latest = async (there: Rpc): Promise<T> => {
      const key = `${there.address} ${source.channel} ${source.denom}`;
      try {
        const finding = await inTime((signal) => ask(there, signal));
        standing.set(key, finding);
        return finding;
      } catch (error) {
        const last = standing.get(key);
        if (last === undefined || severity(last) === 0n) throw error;
        return last;
      }
    };
    const results = await Promise.allSettled(nodes.map(latest));
    const findings = results.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
    if (findings.length === 0) throw results.find((result) => result.status === "rejected")?.reason;
    return findings.reduce((worst, next) => (severity(next) > severity(worst) ? next : worst));
  };
}

function inTime<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const signal = AbortSignal.timeout(PATIENCE);
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(new Unchecked("slow")));
    work(signal).then(resolve, reject);
  });
}
