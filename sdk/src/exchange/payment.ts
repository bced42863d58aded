// A payout's payment: what identifies it, and the messages that make it.

import type { AssetAmount } from "../amount.js";
import { tokenBalance } from "../balance.js";
import type { Amount, Mars } from "../mars.js";
import type { Message } from "../message.js";
import type { GiftOptions } from "../recipient/loss.js";

export type Payment = { to: string; amount: Amount; memo?: string | undefined };

/** The same for every way of writing one payment. `amount` is in base units. */
export type Terms = Record<"chain" | "from" | "to" | "asset" | "amount" | "memo", string>;

function sumOf({ network }: Mars, { amount }: Payment): AssetAmount {
  if (typeof amount === "string") return network.amount(amount);
  if (amount?.asset && typeof amount.amount === "bigint") return amount;
  throw new RangeError(
    `A payment's amount must be a string such as "12.5 USDM", or an asset with a bigint of base units.`,
  );
}

export function termsOf(mars: Mars, from: string, payment: Payment): Terms {
  const unknown = Object.keys(payment).find((field) => !["to", "amount", "memo"].includes(field));
  if (unknown !== undefined)
    throw new RangeError(`A payment has no field "${unknown}", only "to", "amount" and "memo".`);
  const { asset, amount } = sumOf(mars, payment);
  const [to, memo] = [payment.to.toLowerCase(), payment.memo ?? ""];
  return { chain: mars.network.file.chain_id, from, to, asset: asset.key, amount: `${amount}`, memo };
}

/**
 * Pays a contract in tokens, and anybody else with a single bank send, which is all that some exchanges detect.
 * So the sender's tokens need a `conversion` in a transaction of its own.
 */
export async function messagesFor(
  mars: Mars,
  from: string,
  payment: Payment,
  options: GiftOptions,
): Promise<{ conversion: Message[]; transfer: Message[] }> {
  const { asset, amount } = sumOf(mars, payment);
  const to = payment.to.toLowerCase();
  // This also rejects an address of another chain, or one at which the money would be lost.
  const transfer = mars.transfer(to, { asset, amount }, options);
  const isContract = to.length > from.length;
  if (isContract || asset.coin === undefined || !("cw20" in asset.id)) return { conversion: [], transfer };
  const tokens = await mars.query(tokenBalance(from, asset.id.cw20));
  return {
    conversion: tokens > 0n ? [{ contract: asset.id.cw20, msg: { to_coins: {} } }] : [],
    transfer: [{ to, coins: [{ denom: asset.coin, amount: `${amount}` }] }],
  };
}
