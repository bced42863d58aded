import type { AssetAmount } from "./amount.js";
import type { Message } from "./message.js";
import { checked } from "./recipient/check.js";
import type { GiftOptions } from "./recipient/loss.js";

/** A plain transfer on this chain, whose recipient is not checked yet. */
export function transferTo(recipient: string, { asset: { id }, amount }: AssetAmount): Message {
  const units = amount.toString();
  if ("native" in id) return { to: recipient, coins: [{ denom: id.native, amount: units }] };
  return { contract: id.cw20, msg: { transfer: { recipient, amount: units } } };
}

/**
 * Sends an asset to an address on this chain. Without `gift`, it throws `UnsafeRecipient` for a burn address or a
 * module. `Sender` also refuses tokens and the protocol's contracts.
 */
export const send = (recipient: string, amount: AssetAmount, options?: GiftOptions): Message =>
  checked(undefined, transferTo(recipient, amount), options);
