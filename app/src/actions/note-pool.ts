// Figures from the rate curve of a maturity's pool, for which the contract has no query.

import type { CollateralEntry, DateResponse } from "mars-sdk/schema/fixed-income";
import { max, min } from "../money/amount";
import { share } from "./raise";

const BPS = 10_000n;
const YEAR = 365n * 86_400n;

const whole = (seconds: number) => BigInt(Math.max(0, Math.floor(seconds)));

/** The discount, before fees, on a trade that takes the pool's notes between `fewer` and `more`. */
function discount(
  { date, cash, notes, terms }: DateResponse,
  fewer: bigint,
  more: bigint,
  now: number,
): bigint {
  const twice = 2n * (BigInt(cash) + BigInt(notes));
  const rates = twice * BigInt(terms.floor) + BigInt(terms.slope) * (fewer + more);
  return share((more - fewer) * whole(date - now), rates, twice * BPS * YEAR);
}

/** The interest that repaying `debt` saves while the market is open. The rate falls as notes are bought back. */
export function earlySaving(market: DateResponse, debt: bigint, now: number): bigint {
  const notes = BigInt(market.notes);
  return share(discount(market, max(0n, notes - debt), notes, now), BPS - BigInt(market.terms.fee), BPS);
}

/** What notes are worth `seconds` before their date, at one of the contract's rates, which discount the face value. */
export const discounted = (notes: bigint, rate: string, seconds: number) =>
  share(notes, YEAR * BPS - BigInt(rate) * whole(seconds), YEAR * BPS);

/** The yearly interest in bp, without compounding, of `paid` that becomes `repaid` after `seconds`. */
export const aprOf = (paid: bigint, repaid: bigint, seconds: number): bigint =>
  share(BPS * YEAR, repaid - paid, paid * whole(seconds));

/** So many notes that their price in uusdm is exact at any rate. */
const EXACT = YEAR * BPS;

/** What the smallest loans cost. It is more than the contract's `rate`, since interest is on the smaller sum paid out. */
export const borrowApr = (rate: string, seconds: number): bigint =>
  aprOf(discounted(EXACT, rate, seconds), EXACT, seconds);

/** What notes pay at their date, after the bad debt so far. */
export const afterLosses = ({ lost, issued }: DateResponse, notes: bigint): bigint =>
  notes - share(notes, BigInt(lost), BigInt(issued));

/** What a lender pays for that many of the pool's notes. */
const costOf = (market: DateResponse, notes: bigint, now: number) => notes - earlySaving(market, notes, now);

/** The USDM for which lenders can still buy notes. */
export const lendable = (market: DateResponse, now: number): bigint =>
  costOf(market, BigInt(market.notes), now);

/** What a lender of `usdm` earns, or by default one of very little. The amount must be `lendable`. */
export function lendApr(market: DateResponse, now: number, usdm?: bigint): bigint {
  const seconds = market.date - now;
  const price = discounted(EXACT, market.lend_rate, seconds);
  if (usdm === undefined) return aprOf(price, afterLosses(market, EXACT), seconds);
  // The first note is the cheapest, so these are slightly too many, and the rate is never too high.
  const notes = min(share(usdm, EXACT, price), BigInt(market.notes));
  return aprOf(costOf(market, notes, now), afterLosses(market, notes), seconds);
}

/** The most USDM that one loan pays out, within the pool's room and the debt cap of its collateral. None if that is below the minimum debt. */
export function borrowable(market: DateResponse, accepted: CollateralEntry[], now: number): bigint {
  const caps = accepted.filter(({ open }) => open).map(({ cap, debt }) => BigInt(cap) - BigInt(debt));
  const [notes, debt] = [BigInt(market.notes), min(BigInt(market.room), max(0n, ...caps))];
  if (debt < BigInt(market.terms.min_debt)) return 0n;
  return debt - share(discount(market, notes, notes + debt, now), BPS + BigInt(market.terms.fee), BPS);
}

/** What a provider of very little earns if nobody trades. It lends the same part of its deposit as the pool has lent. */
export function providerApr(market: DateResponse, now: number): bigint {
  const seconds = market.date - now;
  const [cash, notes] = [BigInt(market.cash) * EXACT, BigInt(market.notes) * EXACT];
  return aprOf(
    cash + discounted(notes, market.lend_rate, seconds),
    cash + afterLosses(market, notes),
    seconds,
  );
}
