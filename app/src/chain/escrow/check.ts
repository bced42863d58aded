// Checks that the chain from which a voucher came still holds the coins.
// packages/mars-keeper/README.md#the-escrow-check explains the rule, and tests/vectors/escrows.json has its cases.

import { type Network, NodeError, type Rpc, runQuery } from "mars-sdk";
import { issuerOf, worstOfNodes } from "./issuer";
import { commonMoment } from "./moment";
import { type Source, textsOf } from "./source";
import { failedHere, failedThere } from "./unchecked";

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

const askNodes = worstOfNodes<Verdict>(({ shortfall }) => shortfall);

/** The worst that any listed node reports, so that no node can hide a shortfall. Fails with `Unchecked`. */
export async function checkEscrow(here: Rpc, network: Network, voucher: string): Promise<Verdict> {
  const issuer = await issuerOf(here, network, voucher);
  const { source, account } = issuer;
  const compare = async (there: Rpc, signal: AbortSignal): Promise<Verdict> => {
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
  return askNodes(issuer, compare);
}

/** Each request ends with a denom, and gets one coin. Chains spell out a zero, so an empty response is not one. */
async function amountAt(rpc: Rpc, height: number, path: string, ...request: string[]): Promise<bigint> {
  const { value: coin } = await runQuery(rpc, textsOf(path, ...request), height);
  const [denom, amount] = [coin(1, 1), coin(1, 2)];
  if (denom !== request.at(-1) || !/^\d{1,78}$/.test(amount))
    throw new NodeError(`no amount of ${request.at(-1)}`);
  return BigInt(amount);
}
