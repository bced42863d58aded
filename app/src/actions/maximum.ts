// The most that an account can put into an action. Max enters it, and errors name it.

import {
  type Asset,
  type AssetAmount,
  balance,
  bankBalances,
  feeFor,
  feeReserve,
  type GasPrice,
  gasPrices,
  type Network,
  type Querier,
} from "mars-sdk";
import { max, min } from "../money/amount";
import { feeDenom } from "../money/located";
import type { Exchange, Input, Outcome } from "./exchange";
import { bindingLimit, type Limit } from "./limit";

/** Significant digits of a maximum that is found by trying. Each takes one request to the node. */
const DIGITS = 4n;

export type Payer = {
  chain: Querier;
  network: Network;
  address: string;
  /** Whether the account can pay the network fee of this outcome. */
  affords(outcome: Outcome): Promise<boolean>;
};

export type Maximum = AssetAmount & {
  /** What stays for network fees, if that is why `amount` is not more. */
  keeps: bigint;
  /** Whether a preview has shown that. Where no amount is accepted, the preview of this one says why. */
  isAccepted: boolean;
};

/** What must stay of a fee coin: enough for `gas`, or by default for several transactions. */
export function reserveOf(
  prices: GasPrice[],
  coins: Map<string, bigint>,
  denom?: string,
  gas?: number,
): bigint {
  const price = prices.find((each) => each.denom === denom);
  const reserve = price ? feeReserve(prices, coins, price.denom) : 0n;
  return price && reserve && gas ? feeFor(gas, price) : reserve;
}

/** Those of the `limits` count that are in the asset to pay. */
export async function maximumOf(
  { chain, network, address, affords }: Payer,
  exchange: Exchange,
  input: Input,
  limits: Limit[] = [],
): Promise<Maximum> {
  const { pay } = input;
  const { available, most, surcharge = 0n, choice } = exchange;
  const denom = available ? undefined : feeDenom(network, pay);
  const [held, coins, prices] = await Promise.all([
    chain.query(available?.(address) ?? balance(address, pay)),
    chain.query(bankBalances(address, network)),
    gasPrices(chain, network),
  ]);
  const reserve = reserveOf(prices, coins, denom, exchange.gas);
  // A second asset cannot leave the fee to the first, which may be used up.
  const rest = new Map([...coins].filter(([each]) => reserve > 0n || each !== denom));
  const spendable = new Map<string, Promise<bigint>>();
  const covers = async (asset: Asset, amount: bigint) => {
    if (asset.key === pay.key) return amount <= held;
    const keeps = reserveOf(prices, rest, feeDenom(network, asset));
    if (!spendable.has(asset.key)) spendable.set(asset.key, chain.query(balance(address, asset)));
    return amount + keeps <= ((await spendable.get(asset.key)) ?? 0n);
  };
  const paying = (amount: bigint): Input => ({ ...input, side: "pay", amount });
  const outcomeAt = async (amount: bigint) => {
    const found = await Promise.all(exchange.previews(paying(amount)).map((each) => chain.query(each)));
    const { outcome } = found.find((each) => each.outcome && (!choice?.way || each.way === choice.way)) ?? {};
    const covered = await Promise.all(outcome?.pays.map(({ asset, amount }) => covers(asset, amount)) ?? []);
    return covered.every(Boolean) ? outcome : undefined;
  };

  const binding = [
    pay.symbol === "USDM" ? bindingLimit(limits) : undefined,
    limits.find(({ asset }) => asset?.symbol === pay.symbol),
  ];
  const all = max(0n, min(held - surcharge, most ?? held, ...binding.flatMap((limit) => limit?.left ?? [])));
  const free = max(0n, min(all, held - surcharge - reserve));
  // Settling a debt or a refund matters more than the fees of later transactions.
  const settled = free < all && most !== undefined && (await outcomeAt(all));
  if (settled && (await affords(settled))) return { asset: pay, amount: all, keeps: 0n, isAccepted: true };
  const isCapped = free > 0n && ((await exchange.capped?.(paying(free), chain)) ?? true);
  const accepted = isCapped && (await largestAccepted(free, async (each) => !!(await outcomeAt(each))));
  const amount = accepted || free;
  return {
    asset: pay,
    amount,
    keeps: amount === free && free < all ? reserve : 0n,
    isAccepted: Boolean(accepted),
  };
}

/** `most` if it is accepted, or else the largest round amount below it that is; 0 if there is none. */
export async function largestAccepted(
  most: bigint,
  accepts: (amount: bigint) => Promise<boolean>,
): Promise<bigint> {
  if (await accepts(most)) return most;
  let found = 0n;
  for (let step = 10n ** BigInt(most.toString().length - 1); found < step * 10n ** DIGITS; step /= 10n) {
    const tried = Array.from({ length: 9 }, (_, at) => found + step * BigInt(at + 1)).filter(
      (each) => each < most,
    );
    found = tried[(await Promise.all(tried.map(accepts))).lastIndexOf(true)] ?? found;
  }
  return found;
}
