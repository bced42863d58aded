// Turns messages into a transaction that is ready to sign: conversions, gas and fee.

import type { Account } from "@cosmjs/stargate";

import { type AssetAmount, showAmount } from "../amount.js";
import { tokenBalance } from "../balance.js";
import { coinsNeeded, funded, type Holding, inCoins, prefersCoins, topUps, withMinted } from "../convert.js";
import { feeFor, type GasPrice, gasPrices, listedGasPrices, maxListedPrice } from "../fees.js";
import type { Calls, Message } from "../message.js";
import type { Network } from "../network.js";
import { nextTime, type Querier, runQuery } from "../node.js";
import { bankBalances } from "../query.js";
import { findRefusal, Refused } from "../refusal.js";
import { NodeError, type Rpc } from "../rpc.js";
import type { Event } from "../transaction.js";
import { pack } from "./encode.js";
import { NotSent, WouldFail } from "./errors.js";
import { gasLimit } from "./gas.js";
import { accountOf, simulate } from "./simulate.js";

/** A network and an RPC connection to it, such as a `Mars`. */
export type Chain = { network: Network; rpc: Rpc };

export type Fee = AssetAmount & { denom: string };

type PlanOptions = { memo?: string | undefined; since?: number; maxGasPrices?: GasPrice[] | undefined };

export type Plan = {
  messages: Message[];
  account: Account;
  gas: number;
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
/** Max gas accepted from a node's simulation: half a block. */
const MAX_GAS = 25_000_000;

/**
 * Simulates the calls and chooses the fee, on a state no older than the block `since`. Needs no key, so it also serves
 * to show the fee in advance.
 *
 * If you show that fee, pass the plan's `gasPrices` to `send` as `maxGasPrices`. The first signature then offers
 * no higher price than your user has seen.
 *
 * @example
 * ```ts
 * import { showAmount } from "mars-sdk";
 * import { plan } from "mars-sdk/signing";
 *
 * const quote = await mars.mint("100 USDC", { maxLoss: 100n });
 * const { fee, gasPrices } = await plan(mars, me.address, quote.calls);
 * if (confirm(`Pay a fee of ${showAmount(fee)}?`)) await me.send(quote, { maxGasPrices: gasPrices });
 * ```
 */
export async function plan(
  { network, rpc }: Chain,
  sender: string,
  calls: Calls,
  { memo = "", since = 0, maxGasPrices = [] }: PlanOptions = {},
): Promise<Plan> {
  checkListedPrices(network);
  const found = accountSince(rpc, sender, since);
  const state = inBlockOf(rpc, found);
  const [{ value: account, height }, now, coins, tokens, current] = await Promise.all([
    found,
    nextTime(rpc, network),
    state.query(bankBalances(sender, network)),
    holdingsOf(state, network, sender),
    gasPrices(state, network),
  ]);
  if (current.length === 0) throw new NotSent("rejected", "The network file lists no fee coin.");
  const prices = atMost(current, maxGasPrices);
  const deadline = now + VALID_FOR;
  const wanted = Array.isArray(calls) ? calls : calls(deadline);
  const holdings = tokens.map((each) =>
    withMinted(network, wanted, { ...each, coins: coins.get(each.denom) ?? 0n }),
  );

  const convert = (events: Event[]) =>
    prefersCoins(network, coins) ? inCoins(wanted, holdings, sender, events) : funded(wanted, holdings);
  const draft = convert([]);
  const first = await rehearse(rpc, account, draft, memo);
  const converted = convert(first.events);
  const keepsCoins = async (payee: string) =>
    prefersCoins(
      network,
      network.file.mars?.convert === "as_needed"
        ? await state.query(bankBalances(payee, network))
        : new Map(),
    );
  const forPayees = await topUps(wanted, holdings, sender, first.events, keepsCoins);
  const rehearsed = async (messages: Message[]) => ({
    messages,
    ...(messages.length === draft.length ? first : await rehearse(rpc, account, messages, memo)),
  });
  const {
    messages,
    gas: used,
    events,
  } = await rehearsed([...converted, ...forPayees]).catch((error) => {
    // The bank refuses to pay the chain's modules. A payee with such an address must not block the transaction.
    if (forPayees.length === 0 || !(error instanceof WouldFail)) throw error;
    return rehearsed(converted);
  });
  if (used > MAX_GAS)
    throw new NotSent("rejected", `The node asks for ${used} gas; the limit is ${MAX_GAS}.`);
  const countAssets = async () =>
    (await state.query(network.query("treasury", { assets: {} }))).assets.length;
  const gas = await gasLimit(used + FEE_GAS, events, countAssets);

  const feeAt = (price: GasPrice): Fee => ({
    denom: price.denom,
    asset: network.assetOfCoin(price.denom),
    amount: feeFor(gas, price),
  });
  const isAffordable = ({ denom, amount }: Fee) =>
    amount + coinsNeeded(wanted, holdings, denom) <= (coins.get(denom) ?? 0n);
  // The listed price is enough for an urgent payer or a block with room.
  const offered = prices.map(feeAt).some(isAffordable) ? prices : atMost(prices, listedGasPrices(network));
  const fees = offered.map(feeAt);
  const fee = fees.find(isAffordable);
  if (fee === undefined) {
    throw new NotSent("no fee", `Too little is left for the fee of ${fees.map(showAmount).join(" or ")}.`);
  }
  return { messages, account, gas, fee, gasPrices: offered, deadline, height };
}

async function accountSince(rpc: Rpc, sender: string, since: number) {
  const newest = await runQuery(rpc, accountOf(sender)).catch((error) => {
    if (!(error instanceof NodeError && /account .*not found/.test(error.message))) throw error;
    throw new NotSent("no fee", `${sender} has never received a coin, so it cannot pay a fee.`);
  });
  return newest.height < since ? runQuery(rpc, accountOf(sender), since) : newest;
}

/** Reads from the same block as `first`. That is usually the newest, so asking at once saves a round trip. */
const inBlockOf = (rpc: Rpc, first: Promise<{ height: number }>): Querier => ({
  async query(query) {
    // If both fail, `first` has the better explanation.
    const newest = await runQuery(rpc, query).finally(() => first);
    const { height } = await first;
    return (newest.height === height ? newest : await runQuery(rpc, query, height)).value;
  },
});

function checkListedPrices(network: Network): void {
  for (const { denom, average, minimum } of network.feeCoins) {
    const [price, limit] = [Math.max(average, minimum), maxListedPrice(network.assetOfCoin(denom).decimals)];
    if (price <= limit) continue;
    throw new NotSent(
      "rejected",
      `The network file's gas price of ${denom} is ${price}, and the limit is ${limit}. It must be in base units for one unit of gas, like 0.025.`,
    );
  }
}

const atMost = (prices: GasPrice[], limits: GasPrice[]): GasPrice[] =>
  prices.map((each) => limits.find((max) => max.denom === each.denom && max.price < each.price) ?? each);

/** A simulation that fails with `Refused` if a contract rejects the call, and with `WouldFail` if the chain does. */
export const rehearse = (rpc: Rpc, { address, sequence }: Account, messages: Message[], memo: string) =>
  simulate(rpc, pack(address, messages), sequence, memo).catch((error: Error) => {
    const refusal = findRefusal(error.message);
    if (refusal !== undefined) throw new Refused(refusal);
    throw /failed to execute message|decoding bech32 failed/.test(error.message)
      ? new WouldFail(error.message)
      : error;
  });

const holdingsOf = (state: Querier, network: Network, sender: string): Promise<Omit<Holding, "coins">[]> =>
  Promise.all(
    network.assets.flatMap(({ id, coin: denom }) => {
      if (denom === undefined || !("cw20" in id)) return [];
      const paysFees = network.feeCoins.some((fee) => fee.denom === denom);
      return state
        .query(tokenBalance(sender, id.cw20))
        .then((tokens) => ({ token: id.cw20, denom, tokens, paysFees }));
    }),
  );
