// Finds the loans of a maturity that their collateral no longer covers.

import type { LastPrices, Network, Query } from "mars-sdk";
import type { DateResponse, LoansResponse } from "mars-sdk/schema/fixed-income";
import { max } from "../../money/amount";
import { dollarValue } from "../../money/dollars";

/** Anyone can add loans without debt, by locking dust from many accounts. The app gives up after this many. */
const MAX_DUST = 150;

const isFlooded = ({ loans }: LoansResponse) =>
  loans.filter(({ loan }) => loan.debt === "0").length >= MAX_DUST;

export const untilDust = (query: Query<LoansResponse>): Query<LoansResponse> => ({
  ...query,
  more(value, bytes) {
    const next = isFlooded(value) ? undefined : query.more?.(value, bytes);
    return next && untilDust(next);
  },
  shorter() {
    const next = query.shorter?.();
    return next && untilDust(next);
  },
});

/**
 * The debt that liquidations would write off, after the liquidator's minimum `bonus` in basis points. A `value` is
 * undefined if the collateral has no price.
 */
export const badDebt = (loans: { debt: bigint; value: bigint | undefined }[], bonus: number): bigint =>
  loans.reduce((sum, { debt, value }) => {
    const cost = 10_000n + BigInt(bonus);
    return value === undefined ? sum : sum + max(debt - (value * 10_000n + cost - 1n) / cost, 0n);
  }, 0n);

/** The `bad` debt among the loans that `untilDust` has read, and the debt of those that it left `unread`. */
export function checkLoans(
  network: Network,
  market: DateResponse,
  read: LoansResponse,
  prices: LastPrices,
): { bad: bigint; unread: bigint } {
  const loans = read.loans.map(({ asset, loan }) => ({
    debt: BigInt(loan.debt),
    value: dollarValue([{ asset: network.assetOf(asset), amount: BigInt(loan.collateral) }], prices),
  }));
  const rest = loans.reduce((sum, { debt }) => sum - debt, BigInt(market.debt));
  return { bad: badDebt(loans, market.terms.least), unread: isFlooded(read) ? max(rest, 0n) : 0n };
}
