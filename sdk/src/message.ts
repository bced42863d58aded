// The messages of a transaction, as plain data.

import type { AssetAmount } from "./amount.js";
import { encodeMessage } from "./wire.js";

export type Coin = { denom: string; amount: string };

/** `gift` exempts a message from the check of its recipients. The functions that take that option set it. */
type Giftable = { gift?: boolean | undefined };

/** A message to a contract, with its attached funds. */
export type Call = Giftable & { contract: string; msg: object; funds?: Coin[] };

/** Sends coins on this chain. */
export type BankSend = Giftable & { to: string; coins: Coin[] };

/** Sends a coin to another chain. `ibcTransfer` checks its receiver. */
export type CoinTransfer = Giftable & {
  port: string;
  channel: string;
  coin: Coin;
  receiver: string;
  /** The packet timeout, in Unix seconds. */
  timeout: number;
  memo?: string;
};

export type Message = Call | BankSend | CoinTransfer;

/** The messages of a transaction, or how to make them once their deadline, in Unix seconds, is known. */
export type Calls = Message[] | ((deadline: number) => Message[]);

/** Pays a contract: coins are sent along with `native`, cw20 tokens carry `hook`, often the same message. */
export function pay(
  contract: string,
  { asset, amount }: AssetAmount,
  native: object,
  hook: object = native,
): Call {
  const units = amount.toString();
  if ("native" in asset.id) {
    return { contract, msg: native, funds: [{ denom: asset.id.native, amount: units }] };
  }
  return { contract: asset.id.cw20, msg: { send: { contract, amount: units, msg: encodeMessage(hook) } } };
}

/** How much of a coin the messages take from their sender. */
export const coinsSpent = (messages: Message[], denom: string): bigint =>
  messages
    .flatMap((each) => ("coin" in each ? each.coin : "coins" in each ? each.coins : (each.funds ?? [])))
    .reduce((sum, coin) => (coin.denom === denom ? sum + BigInt(coin.amount) : sum), 0n);
