// A payment's message names only the shop, so the check of messages cannot see who receives it.

import type { SignedInvoice } from "../invoice.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { lookUpRecipients } from "../recipient/look-up.js";
import { assertNoLoss, type GiftOptions } from "../recipient/loss.js";

/** Throws `UnsafeRecipient` if the shop's payout address would lose the payment. An unknown contract may be a wallet. */
export async function checkPayout(
  chain: Querier,
  network: Network,
  { invoice: { merchant } }: SignedInvoice,
  { gift }: GiftOptions,
): Promise<void> {
  if (gift) return;
  const address = (await chain.query(network.query("payments", { merchant: { merchant } }))).details.payout;
  assertNoLoss(network, address, "payee");
  await lookUpRecipients(chain, network, [{ address, role: "payee", proposed: false }], {});
}
