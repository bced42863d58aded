// Checks that the chain from which a voucher came still holds the coins. docs/operate/escrow.md explains the rule,
// and tests/vectors/escrows.json has its cases.

import { type Network, NodeError, type Querier, Rpc, runQuery } from "mars-sdk";
import { withNode } from "../reach";
import { commonMoment } from "./moment";
import { escrowAccount, type Source, sourceOf, textsOf } from "./source";
import { failedHere, failedThere, Unchecked } from "./unchecked";

/** The time for a comparison with one node, milliseconds. */
const PATIENCE = 15_000;

const SUPPLY = "/cosmos.bank.v1beta1.Query/SupplyOf";
const BALANCE = "/cosmos.bank.v1beta1.Query/Balance";
const COUNTER = "/ibc.applications.transfer.v1.Query/TotalEscrowForDenom";

/** What one node reports, in base units. */
export type Verdict = {
  source: Source;
  /** The node's host. */
  node: string;
  /** The moment of all the amounts, seconds. */
  time: number;
  supply: bigint;
  escrow: bigint;
  /** What that chain has recorded as escrowed, over all its channels; undefined if it does not say. */
  counter: bigint | undefined;
  /** How much of the supply could not return. */
  shortfall: bigint;
};

/** The worst that any listed node reports, so that no node can hide a shortfall. Fails with `Unchecked`. */
export async function checkEscrow(here: Rpc, network: Network, voucher: string): Promise<Verdict> {
  const chain: Querier = { query: async (query) => (await runQuery(here, query)).value };
  const source = await sourceOf(chain, voucher).catch(failedHere);
  if (source === undefined) throw new Unchecked("unsupported");
  const issuer = withNode(network, source.chainId);
  if (issuer === undefined) throw new Unchecked("unlisted");

  const compare = async (there: Rpc, signal: AbortSignal): Promise<Verdict> => {
    const account = escrowAccount(source, issuer.bech32_prefix);
    const moment = await commonMoment(here, there, source.chainId, signal);
    const [supply, escrow] = await Promise.all([
      amountAt(here, moment.here, SUPPLY, voucher).catch(failedHere),
      amountAt(there, moment.there, BALANCE, account, source.denom).catch(failedThere),
    ]);
    // A short escrow is a verdict even without the counter.
    const counter = await amountAt(there, moment.there, COUNTER, source.denom).catch((error: Error) =>
      escrow < supply || error.message.includes("unknown query path") ? undefined : failedThere(error),
    );
    const held = counter !== undefined && counter < escrow ? counter : escrow;
    const shortfall = supply > held ? supply - held : 0n;
    return {
      source,
      node: new URL(there.address).host,
      time: moment.time,
      supply,
      escrow,
      counter,
      shortfall,
    };
  };
  const results = await Promise.allSettled(
    issuer.apis.rpc.map(({ address }) => inTime((signal) => compare(new Rpc(address), signal))),
  );
  const verdicts = results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
  if (verdicts.length === 0) throw results.find((result) => result.status === "rejected")?.reason;
  return verdicts.reduce((worst, next) => (next.shortfall > worst.shortfall ? next : worst));
}

function inTime<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const signal = AbortSignal.timeout(PATIENCE);
  return new Promise((resolve, reject) => {
    signal.addEventListener("abort", () => reject(new Unchecked("slow")));
    work(signal).then(resolve, reject);
  });
}

/** Each request ends with a denom, and gets one coin. Chains spell out a zero, so an empty response is not one. */
async function amountAt(rpc: Rpc, height: number, path: string, ...request: string[]): Promise<bigint> {
  const { value: coin } = await runQuery(rpc, textsOf(path, ...request), height);
  const [denom, amount] = [coin(1, 1), coin(1, 2)];
  if (denom !== request.at(-1) || !/^\d{1,78}$/.test(amount))
    throw new NodeError(`no amount of ${request.at(-1)}`);
  return BigInt(amount);
}
