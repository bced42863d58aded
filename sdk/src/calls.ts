// The protocol's common messages. Those with limits take them from the contract's own simulation.

import { type AssetAmount, maxIn, minOut } from "./amount.js";
import type { SignedInvoice } from "./invoice.js";
import { type Call, pay } from "./message.js";
import type { AssetId, Network } from "./network.js";
import type { Choice } from "./schema/governance.js";
import type { ReceiveMsg as PaymentsHook } from "./schema/payments.js";
import type { ReceiveMsg as StakingHook } from "./schema/staking.js";
import type { ReceiveMsg as SwapHook } from "./schema/swap.js";
import type {
  BasketReceipt,
  BasketTerms,
  MintReceipt,
  RedeemReceipt,
  ReceiveMsg as TreasuryHook,
} from "./schema/treasury.js";
import type { Route } from "./trade/router.js";

export type Terms = {
  /** How much worse than the simulation the result may be, in basis points. */
  tolerance: bigint;
  /** Last block time at which the message succeeds, in Unix seconds. */
  deadline: number;
};

/** An amount as contracts write it, with the asset's symbol and decimals. */
export const readAmount = (network: Network, of: { asset: AssetId; amount: string }): AssetAmount => ({
  asset: network.assetOf(of.asset),
  amount: BigInt(of.amount),
});

const payTreasury = (network: Network, paid: AssetAmount, msg: TreasuryHook): Call =>
  pay(network.address("treasury"), paid, msg);

export function mintCall(
  network: Network,
  paid: AssetAmount,
  receipt: MintReceipt,
  { tolerance, deadline }: Terms,
): Call {
  const min_out = minOut(BigInt(receipt.usdm), tolerance).toString();
  return payTreasury(network, paid, { mint: { min_out, deadline } });
}

/** With `queue`, any amount over the budgets is queued. */
export function redeemCall(
  network: Network,
  usdm: bigint,
  receipt: RedeemReceipt,
  { tolerance, deadline, queue }: Terms & { queue: boolean },
): Call {
  const now = usdm - BigInt(receipt.queued);
  // The contract scales `min_out` to the part that is paid at once, so it must be given for the whole.
  const whole = now === 0n ? 0n : (minOut(BigInt(receipt.xms), tolerance) * usdm) / now;
  const paid = { asset: network.asset("USDM"), amount: usdm };
  return payTreasury(network, paid, { redeem: { min_out: whole.toString(), deadline, queue } });
}

/** Terms for simulating an exit: no minimums, and a deadline that never passes. */
export const ANY_BASKET: BasketTerms = { min_out: [], skip: [], deadline: 253_402_300_799 };

/**
 * The minimum of each asset that an exit pays. The XMS for a shortfall may fall by the tolerance of the whole exit:
 * when USDC rises from $0.9998 to $0.9999, that XMS halves and the seller loses nothing.
 */
export function exitMinimums(network: Network, receipt: BasketReceipt, tolerance: bigint): AssetAmount[] {
  const userOwned = BigInt(receipt.user_owned);
  const missing = userOwned - BigInt(receipt.external_high);
  const kept = missing - (userOwned * tolerance) / 10_000n;
  return receipt.paid.map((each) => {
    const { asset, amount } = readAmount(network, each);
    const coversShortfall = missing > 0n && asset.key === network.asset("XMS").key;
    if (!coversShortfall) return { asset, amount: minOut(amount, tolerance) };
    return { asset, amount: kept > 0n ? (amount * kept) / missing : 0n };
  });
}

/** Terms of an exit, with the minimums of `exitMinimums`. */
export function basketTerms(receipt: BasketReceipt, terms: Terms, network: Network): BasketTerms {
  const min_out = exitMinimums(network, receipt, terms.tolerance).map(({ asset, amount }) => ({
    asset: asset.id,
    least: `${amount}`,
  }));
  return { min_out, skip: [], deadline: terms.deadline };
}

export function exitCall(network: Network, usdm: bigint, receipt: BasketReceipt, terms: Terms): Call {
  const paid = { asset: network.asset("USDM"), amount: usdm };
  return payTreasury(network, paid, { claim_basket: { basket: basketTerms(receipt, terms, network) } });
}

export type Trade = {
  route: Route;
  pays: AssetAmount;
  gets: AssetAmount;
  /** The side that is fixed. The tolerance applies to the other. */
  exact: "pay" | "get";
  /** The account that earns rewards for the trade. */
  miner?: string | undefined;
};

export function swapCall(
  network: Network,
  { route, pays, gets, exact, miner }: Trade,
  { tolerance, deadline }: Terms,
): Call {
  const shared = { route, deadline, ...(miner !== undefined && { miner }) };
  const msg: SwapHook =
    exact === "get"
      ? { swap_exact_out: { ...shared, amount_out: gets.amount.toString() } }
      : { swap: { ...shared, min_out: minOut(gets.amount, tolerance).toString() } };
  const amount = exact === "get" ? maxIn(pays.amount, tolerance) : pays.amount;
  return pay(network.address("swap"), { ...pays, amount }, msg);
}

export const stakeCall = (network: Network, xms: bigint): Call =>
  pay(network.address("staking"), { asset: network.asset("XMS"), amount: xms }, {
    stake: {},
  } satisfies StakingHook);

export const unstakeCall = (network: Network, xms: bigint): Call =>
  network.call("staking", { unstake: { amount: xms.toString() } });

export const voteCall = (network: Network, proposal: number, choice: Choice): Call =>
  network.call("governance", { vote: { proposal, choice } });

/** Pays an invoice with at most `amount` of an asset, which `route` swaps for USDM. The remainder is refunded. */
export function payCall(
  network: Network,
  asset: AssetAmount["asset"],
  { invoice, signature }: SignedInvoice,
  { route, amount }: { route: Route; amount: bigint },
  deadline: number,
): Call {
  const msg: PaymentsHook = {
    pay: { invoice, signature, route, deadline: Math.min(deadline, invoice.expiry) },
  };
  return pay(network.address("payments"), { asset, amount }, msg);
}
