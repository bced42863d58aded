// Values the ways to trade at the oracle's prices, and ranks them.

import type { AssetAmount } from "../amount.js";
import type { Asset } from "../network.js";
import { dollarValue, type Prices, totalValue } from "../value/prices.js";

export type Exchanged = { way: string; pays: AssetAmount; gets: AssetAmount[]; forfeits?: AssetAmount[] };

export type Valuation = {
  /** In µUSD. Undefined without a price. */
  paysValue: bigint | undefined;
  /** In µUSD, of the assets that have a price. Undefined if none has. */
  getsValue: bigint | undefined;
  /** The assets received or forfeited that have no price. */
  unpriced: Asset[];
  /** The assets paid, received or forfeited whose price is late or paused. They may have crashed since. */
  stale: Asset[];
  /** Those whose price the speed limit holds back. */
  held?: Asset[];
  /** Those whose price is assumed. A pause makes them `stale` too. */
  fixed?: Asset[];
  /** The basis points lost against the oracle's prices, with fees. Negative for a gain. */
  distance: bigint | undefined;
  /** The further basis points lost if the `stale` assets received besides the wanted one are worth nothing. */
  atRisk: bigint;
  /** Set for an exit whose largest part is not the wanted asset. It is never the best. */
  otherAssets: boolean;
  /** For a swap that beats the treasury: by how many base units of the side that is not exact. */
  lead?: bigint;
};

export const amountOf = (asset: Asset, amounts: AssetAmount[]): bigint =>
  amounts.find((each) => each.asset.key === asset.key)?.amount ?? 0n;

/** The paid asset comes first. */
export const assetsOf = ({ pays, gets, forfeits = [] }: Exchanged): Asset[] =>
  [pays, ...gets, ...forfeits].map(({ asset }) => asset);

export function valued<T extends Exchanged>(prices: Prices, wanted: Asset, offer: T): T & Valuation {
  const paysValue = dollarValue(prices, offer.pays);
  const getsValue = totalValue(prices, offer.gets).value;
  const assets = assetsOf(offer);
  const unpriced = assets.slice(1).filter(({ key }) => !prices.has(key));
  const stale = assets.filter(({ key }) => prices.get(key)?.stale);
  const held = assets.filter(({ key }) => prices.get(key)?.status === "held");
  const fixed = assets.filter(({ key }) => prices.get(key)?.fixed);
  const unwanted = offer.gets.filter(({ asset }) => asset.key !== wanted.key && stale.includes(asset));
  const atRisk = paysValue ? ((totalValue(prices, unwanted).value ?? 0n) * 10_000n) / paysValue : 0n;
  // Without a price, the part of a basket that is delivered may be worth nothing.
  const worth = offer.forfeits?.length ? (getsValue ?? 0n) : getsValue;
  const distance = paysValue && worth !== undefined ? ((paysValue - worth) * 10_000n) / paysValue : undefined;
  const amount = amountOf(wanted, offer.gets);
  const own = dollarValue(prices, { asset: wanted, amount }) ?? 0n;
  const otherAssets = amount === 0n || offer.gets.some((each) => (dollarValue(prices, each) ?? 0n) > own);
  return { ...offer, paysValue, getsValue, unpriced, stale, held, fixed, distance, atRisk, otherAssets };
}

/** The value of all proceeds less that of the payment, in µUSD. Only what has a price counts. */
export const netValue = ({ getsValue = 0n, paysValue = 0n }: Valuation): bigint => getsValue - paysValue;

/** The best first: by net value, and without prices by amount. Equal ones keep their order. */
export function rank<T extends Exchanged>(
  prices: Prices,
  wanted: Asset,
  offers: T[],
  exact: "pay" | "get" = "pay",
): (T & Valuation)[] {
  const quotes = offers
    .map((offer) => valued(prices, wanted, offer))
    .sort(
      (a, b) =>
        Number(a.otherAssets) - Number(b.otherAssets) ||
        Number(netValue(b) - netValue(a)) ||
        Number(a.pays.amount - b.pays.amount) ||
        Number(amountOf(wanted, b.gets) - amountOf(wanted, a.gets)),
    );
  const [best, next] = quotes;
  // Without a price, beating the delivered part of a basket proves nothing.
  const isComparable = best?.getsValue !== undefined || !next?.forfeits?.length;
  if (best?.way === "swap" && next && !next.otherAssets && isComparable) {
    const [own, other] = [amountOf(wanted, best.gets), amountOf(wanted, next.gets)];
    const [amount, value, unitsAhead] =
      exact === "get"
        ? [best.pays.amount, best.paysValue, next.pays.amount - best.pays.amount]
        : [own, best.getsValue, own - other];
    best.lead = value ? ((netValue(best) - netValue(next)) * amount) / value : unitsAhead;
  }
  return quotes;
}
