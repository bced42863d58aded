// Values the ways to trade at the oracle's prices, and ranks them.

import { type AssetAmount, parseUnits } from "../amount.js";
import { type Asset, assetKey, type Network } from "../network.js";
import { type Querier, unlessRefused } from "../node.js";
import type { InspectResponse } from "../schema/oracle.js";

/**
 * The price of a whole token in 10^-18 USD, by the key of its asset. It is `stale` if the oracle rejects it for
 * minting, for example because it is old or paused.
 */
export type Prices = Map<string, { usd: bigint; decimals: number; stale?: boolean }>;

type Exchanged = { way: string; pays: AssetAmount; gets: AssetAmount[] };

export type Valuation = {
  /** In µUSD. Undefined without a price. */
  paysValue: bigint | undefined;
  /** In µUSD, of the assets that have a price. Undefined if none has. */
  getsValue: bigint | undefined;
  /** The assets that `getsValue` leaves out. */
  unpriced: Asset[];
  /** An exit's assets whose price is not current. They may have crashed since. */
  stale: Asset[];
  /** The basis points lost against the oracle's prices, with fees. Negative for a gain. */
  distance: bigint | undefined;
  /** The further basis points lost if the `stale` assets other than the wanted one are worth nothing. */
  atRisk: bigint;
  /** Set for an exit whose largest part is not the wanted asset. It is never the best. */
  otherAssets: boolean;
  /** For a swap that beats the treasury: by how many base units of the side that is not exact. */
  lead?: bigint;
};

export const isStale = ({ verdicts }: InspectResponse): boolean =>
  verdicts.some(({ action, refusal }) => action === "mint" && refusal);

/** The oracle's last prices, even if they are too old for minting. USDM counts as $1. */
export async function oraclePrices(chain: Querier, network: Network, assets: Asset[]): Promise<Prices> {
  const prices: Prices = new Map([[network.asset("USDM").key, { usd: 10n ** 18n, decimals: 6 }]]);
  const distinct = new Map(assets.map(({ key, id }) => [key, id]));
  await Promise.all(
    [...distinct].map(async ([key, asset]) => {
      if (prices.has(key) || !network.has("oracle")) return;
      const found = await unlessRefused(chain.query(network.query("oracle", { inspect: { asset } })));
      if (!found?.price) return;
      // The treasury may have listed an asset after the network file was written.
      const known =
        network.knownAsset(asset) ??
        (await chain.query(network.query("treasury", { assets: {} }))).assets.find(
          (each) => assetKey(each.asset) === key,
        );
      if (!known) return;
      const stale = isStale(found);
      prices.set(key, { usd: parseUnits(found.price.median, 18), decimals: known.decimals, stale });
    }),
  );
  return prices;
}

/** In µUSD, rounded down. */
export function dollarValue(prices: Prices, { asset, amount }: AssetAmount): bigint | undefined {
  const price = prices.get(asset.key);
  return price && (amount * price.usd) / 10n ** BigInt(12 + price.decimals);
}

/** The `value` in µUSD of the amounts that have a price, which is undefined if none has, and the other assets. */
export function totalValue(
  prices: Prices,
  amounts: AssetAmount[],
): { value: bigint | undefined; unpriced: Asset[] } {
  const parts = amounts.flatMap((each) => dollarValue(prices, each) ?? []);
  return {
    value: parts.length > 0 ? parts.reduce((a, b) => a + b) : undefined,
    unpriced: amounts.map(({ asset }) => asset).filter(({ key }) => !prices.has(key)),
  };
}

export const amountOf = (asset: Asset, amounts: AssetAmount[]): bigint =>
  amounts.find((each) => each.asset.key === asset.key)?.amount ?? 0n;

export function valued<T extends Exchanged>(prices: Prices, wanted: Asset, offer: T): T & Valuation {
  const paysValue = dollarValue(prices, offer.pays);
  const { value: getsValue, unpriced } = totalValue(prices, offer.gets);
  const doubtful = offer.gets.filter(({ asset }) => offer.way === "exit" && prices.get(asset.key)?.stale);
  const stale = doubtful.map(({ asset }) => asset);
  const unwanted = doubtful.filter(({ asset }) => asset.key !== wanted.key);
  const atRisk = paysValue ? ((totalValue(prices, unwanted).value ?? 0n) * 10_000n) / paysValue : 0n;
  const distance =
    paysValue && getsValue !== undefined ? ((paysValue - getsValue) * 10_000n) / paysValue : undefined;
  const amount = amountOf(wanted, offer.gets);
  const own = dollarValue(prices, { asset: wanted, amount }) ?? 0n;
  const otherAssets = amount === 0n || offer.gets.some((each) => (dollarValue(prices, each) ?? 0n) > own);
  return { ...offer, paysValue, getsValue, unpriced, stale, distance, atRisk, otherAssets };
}

/** The best first: the cheapest, then the most valuable. Equal ones keep their order. */
export function rank<T extends Exchanged>(prices: Prices, wanted: Asset, offers: T[]): (T & Valuation)[] {
  const quotes = offers
    .map((offer) => valued(prices, wanted, offer))
    .sort(
      (a, b) =>
        Number(a.otherAssets) - Number(b.otherAssets) ||
        Number(a.pays.amount - b.pays.amount) ||
        Number((b.getsValue ?? 0n) - (a.getsValue ?? 0n)) ||
        Number(amountOf(wanted, b.gets) - amountOf(wanted, a.gets)),
    );
  const [best, next] = quotes;
  if (best?.way === "swap" && next && !next.otherAssets) best.lead = leadOf(wanted, best, next);
  return quotes;
}

/** The base units by which a quote pays more than the next, or costs less, rounded down. */
function leadOf(wanted: Asset, best: Exchanged & Valuation, next: Exchanged & Valuation): bigint {
  const saved = next.pays.amount - best.pays.amount;
  if (saved > 0n) return saved;
  const [own = 0n, other = 0n] = [best, next].map((it) => it.getsValue ?? amountOf(wanted, it.gets));
  return own > other ? ((own - other) * amountOf(wanted, best.gets)) / own : 0n;
}
