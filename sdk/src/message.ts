// The messages of a transaction, as plain data.

import type { AssetAmount } from "./amount.js";
import { encodeMessage } from "./wire.js";

export type Coin = { denom: string; amount: string };

/** A message to a contract, with its attached funds. */
export type Call = { contract: string; msg: object; funds?: Coin[] };

/** Sends coins on this chain. */
export type BankSend = { to: string; coins: Coin[] };

/** Sends a coin to another chain. `ibcTransfer` checks its receiver. */
export type CoinTransfer = {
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

/** Sends an asset to an address on this chain. */
export function send(recipient: string, { asset: { id }, amount }: AssetAmount): Message {
  const units = amount.toString();
  if ("native" in id) return { to: recipient, coins: [{ denom: id.native, amount: units }] };
  return { contract: id.cw20, msg: { transfer: { recipient, amount: units } } };
}

/** How much of a coin the messages take from their sender. */
export const coinsSpent = (messages: Message[], denom: string): bigint =>
  messages
    .flatMap((each) => ("coin" in each ? each.coin : "coins" in each ? each.coins : (each.funds ?? [])))
    .reduce((sum, coin) => (coin.denom === denom ? sum + BigInt(coin.amount) : sum), 0n);
