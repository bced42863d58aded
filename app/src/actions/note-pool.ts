// Figures from the rate curve of a maturity's pool, for which the contract has no query.

import type { CollateralEntry, DateResponse } from "mars-sdk/schema/fixed-income";
import { max, min } from "../money/amount";
import { share } from "./raise";

const BPS = 10_000n;
export const YEAR = 365n * 86_400n;

/** The discount, before fees, on a trade that takes the pool's notes between `fewer` and `more`. */
function discount(
  { date, cash, notes, terms }: DateResponse,
  fewer: bigint,
  more: bigint,
  now: number,
): bigint {
  const twice = 2n * (BigInt(cash) + BigInt(notes));
  const rates = twice * BigInt(terms.floor) + BigInt(terms.slope) * (fewer + more);
  const seconds = BigInt(Math.max(0, Math.floor(date - now)));
  return share((more - fewer) * seconds, rates, twice * BPS * YEAR);
}

/** The interest that repaying `debt` saves while the market is open. The rate falls as notes are bought back. */
export function earlySaving(market: DateResponse, debt: bigint, now: number): bigint {
  const notes = BigInt(market.notes);
  return share(discount(market, max(0n, notes - debt), notes, now), BPS - BigInt(market.terms.fee), BPS);
}

/** What notes are worth `seconds` before their date, at a yearly rate in bp. */
export const discounted = (notes: bigint, rate: string, seconds: number) =>
  (notes * YEAR * 10_000n) / (YEAR * 10_000n + BigInt(rate) * BigInt(Math.max(0, Math.floor(seconds))));

/** The USDM for which lenders can still buy notes. */
export const lendable = ({ notes, lend_rate, date }: DateResponse, now: number): bigint =>
  discounted(BigInt(notes), lend_rate, date - now);

/** The most USDM that one loan pays out, within the pool's room and the debt cap of its collateral. */
export function borrowable(market: DateResponse, accepted: CollateralEntry[], now: number): bigint {
  const caps = accepted.filter(({ open }) => open).map(({ cap, debt }) => BigInt(cap) - BigInt(debt));
  const [notes, debt] = [BigInt(market.notes), min(BigInt(market.room), max(0n, ...caps))];
  return debt - share(discount(market, notes, notes + debt, now), BPS + BigInt(market.terms.fee), BPS);
}

/** The providers' yearly interest in bp, after a deposit of `cash` and `notes`. Only the lent-out part earns. */
export function providerRate(market: DateResponse, cash = 0n, notes = 0n): bigint {
  const lent = BigInt(market.notes) + notes;
  const size = lent + BigInt(market.cash) + cash;
  return share(BigInt(market.terms.floor) + share(BigInt(market.terms.slope), lent, size), lent, size);
}
