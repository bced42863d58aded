// Turns messages into a transaction that is ready to sign: conversions, gas and fee.

import type { Account } from "@cosmjs/stargate";

import { coinsNeeded, funded, inCoins, payees, prefersCoins, withMinted } from "../convert.js";
import type { GasPrice } from "../fees.js";
import type { Calls, Message } from "../message.js";
import type { Network } from "../network.js";
import { type Querier, runQuery } from "../node.js";
import { checkRecipients } from "../recipient/check.js";
import { lookUpRecipients, type RecipientOptions } from "../recipient/look-up.js";
import type { Rpc } from "../rpc.js";
import type { Event } from "../transaction.js";
import { pack } from "./encode.js";
import { NotSent } from "./errors.js";
import { allowanceOf, atMost, checkListedPrices, chooseFee, type Fee, ownCoins } from "./fee.js";
import { checkExtraGas, gasLimit, MAX_GAS, randomExtraGas } from "./gas.js";
import { type Extras, type Rehearsed, rehearse } from "./rehearse.js";
import { simulate } from "./simulate.js";
import { type Snapshot, snapshot } from "./snapshot.js";
import { topUpsFor, withTopUps } from "./top-ups.js";

/** A network and an RPC connection to it, such as a `Mars`. */
export type Chain = { network: Network; rpc: Rpc };

type PlanOptions = RecipientOptions &
  Extras & {
    feeGranter?: string | undefined;
    since?: number;
    maxGasPrices?: GasPrice[] | undefined;
    extraGas?: number | undefined;
  };

export type Plan = {
  messages: Message[];
  account: Account;
  gas: number;
  /** The random part of `gas`. Pass it to `send` to sign the fee that you have shown. */
  extraGas: number;
  fee: Fee;
  /** The gas price in each fee coin. Pass them as `maxGasPrices` to pay no higher price than you have shown. */
  gasPrices?: GasPrice[];
  /** In Unix seconds. The transaction is not broadcast after it. */
  deadline: number;
  /** A block that is older than the transaction. */
  height: number;
};

/** Time to read a transaction on a hardware wallet, sign it and get it into a block, in seconds. */
export const VALID_FOR = 600;
/** Gas for paying the fee, which simulations leave out. */
const FEE_GAS = 20_000;
/** Gas for reading and updating a fee allowance. */
const ALLOWANCE_GAS = 20_000;

/**
 * Simulates the calls and chooses the fee, on a state no older than the block `since`. Needs no key, so it also serves
 * to show the fee in advance. It checks the node's chain and the recipients as `Sender.send` does.
 *
 * If you show that fee, pass the plan's `extraGas` to `send`, and its `gasPrices` as `maxGasPrices`. The first
 * signature then has the same random gas, and offers no higher price than your user has seen.
 *
 * @example
 * ```ts
 * import { showAmount } from "mars-sdk";
 * import { plan } from "mars-sdk/signing";
 *
 * const quote = await mars.mint("100 USDC", { maxLoss: 100n });
 * const { fee, gasPrices, extraGas } = await plan(mars, me.address, quote.calls);
 * if (confirm(`Pay a fee of ${showAmount(fee)}?`)) await me.send(quote, { maxGasPrices: gasPrices, extraGas });
 * ```
 */
export async function plan(
  chain: Chain,
  sender: string,
  calls: Calls,
  { feeGranter, since = 0, maxGasPrices = [], extraGas = randomExtraGas(), ...options }: PlanOptions = {},
): Promise<Plan> {
  const { network, rpc } = chain;
  // The encoder would write an empty memo instead.
  if (typeof (options.memo ?? "") !== "string")
    throw new RangeError(`A memo must be a string, but this one has the type ${typeof options.memo}.`);
  checkExtraGas(extraGas);
  checkListedPrices(network);
  if (feeGranter !== undefined && !network.isAddress(feeGranter))
    throw new RangeError(`The fee granter "${feeGranter}" is not an address on ${network.file.chain_id}.`);
  const before = await snapshot(rpc, network, sender, since);
  const { account, height, coins, prices } = before;
  if (prices.length === 0) throw new NotSent("rejected", "The network file lists no fee coin.");

  const deadline = before.now + VALID_FOR;
  const wanted = Array.isArray(calls) ? calls : calls(deadline);
  const recipients = options.gift ? [] : checkRecipients(network, sender, wanted);
  const holdings = before.holdings.map((each) => withMinted(network, wanted, each));
  const countAssets = assetCounter(network, before, wanted);
  const rehearsed = await withConversions(chain, { ...before, holdings }, wanted, options);
  // After the simulation, which reports a malformed address as the sender's mistake rather than the node's.
  const node: Querier = { query: async (query) => (await runQuery(rpc, query)).value };
  await lookUpRecipients(node, network, recipients, options);

  const { messages } = rehearsed;
  const isGranted = feeGranter !== undefined && feeGranter !== sender;
  const gas = (await gasFor(rehearsed, countAssets)) + (isGranted ? ALLOWANCE_GAS : 0) + extraGas;
  const payer = isGranted
    ? allowanceOf(feeGranter, (fee) =>
        simulate(
          rpc,
          pack(sender, messages, options.appended),
          account.sequence,
          options.memo,
          fee,
          feeGranter,
        ),
      )
    : ownCoins((denom) => (coins.get(denom) ?? 0n) - coinsNeeded(wanted, holdings, denom));
  const { fee, gasPrices } = await chooseFee(network, gas, atMost(prices, maxGasPrices), payer);
  return { messages, account, gas, extraGas, fee, gasPrices, deadline, height };
}

/** Adds the conversions that the `wanted` messages need, and those that let their payees spend what they receive. */
async function withConversions(
  { network, rpc }: Chain,
  { account, coins, holdings, state }: Snapshot,
  wanted: Message[],
  extras: Extras,
): Promise<Rehearsed> {
  const run = (messages: Message[]) => rehearse(rpc, account, messages, extras);
  const convert = (events: Event[]) =>
    prefersCoins(network, coins)
      ? inCoins(wanted, holdings, account.address, events)
      : funded(wanted, holdings);

  // Only a simulation shows who is paid in tokens. If the sender is, `convert` appends a message.
  const draft = await run(convert([]));
  const converted = convert(draft.events);
  let rehearsed = converted.length === draft.messages.length ? draft : await run(converted);
  for (const [holding, people] of payees(wanted, holdings, account.address, draft.events)) {
    rehearsed = await withTopUps(rehearsed, await topUpsFor(state, network, holding, people), run);
  }
  return rehearsed;
}

/** Counts the treasury's assets. A call of the treasury will probably need that, so it asks during the simulation. */
function assetCounter(network: Network, { state }: Snapshot, wanted: Message[]): () => Promise<number> {
  const count = async () => (await state.query(network.query("treasury", { assets: {} }))).assets.length;
  const callsTreasury = (message: Message) => {
    if (!("contract" in message)) return false;
    const { send }: { send?: { contract?: string } } = message.msg;
    return network.contractAt(send?.contract ?? message.contract) === "treasury";
  };
  if (!wanted.some(callsTreasury)) return count;
  const early = count();
  early.catch(() => {});
  return () => early;
}

async function gasFor({ gas, events }: Rehearsed, countAssets: () => Promise<number>): Promise<number> {
  if (gas > MAX_GAS) throw new NotSent("rejected", `The node asks for ${gas} gas; the limit is ${MAX_GAS}.`);
  return gasLimit(gas + FEE_GAS, events, countAssets);
}
