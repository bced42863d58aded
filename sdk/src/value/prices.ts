// What assets are worth. Every figure, warning and ranking starts from these prices.

import { type AssetAmount, parseUnits } from "../amount.js";
import { type Asset, assetKey, type Network } from "../network.js";
import { type Querier, QueryFailed } from "../node.js";
import type { Query } from "../query.js";
import type { InspectResponse } from "../schema/oracle.js";

/**
 * - `held`: the reports moved faster than the speed limit, so the contracts still use another price.
 * - `stale`: the oracle rejects the price, usually because reports are late.
 * - `unknown`: the oracle has no price at all.
 */
export type PriceStatus = "current" | "held" | "stale" | "paused" | "unknown";

/** The last reported price of a whole token, in 10^-18 USD. */
export type LastPrice = {
  /** The median report. */
  usd: bigint;
  /** The lowest report, which values collateral. */
  low: bigint;
  decimals: number;
  /** In seconds. */
  age: number;
  status: Exclude<PriceStatus, "unknown">;
  /** Whether the status is `stale` or `paused`. */
  stale: boolean;
  /** During a pause, the price that the contracts use. `usd` is lower if the reports have been since. */
  frozen?: bigint;
  /** Set if the oracle assumes this price instead of measuring it. It can be paused, but `age` means nothing. */
  fixed?: boolean;
};

/** By the key of the asset. An asset whose price is unknown has no entry. */
export type LastPrices = Map<string, LastPrice>;

/** As much of `LastPrices` as it takes to value amounts. */
export type Prices = Map<
  string,
  { usd: bigint; decimals: number; stale?: boolean; status?: PriceStatus; fixed?: boolean }
>;

const ONE = 10n ** 18n;

/** USDM counts as $1, whatever it trades at. */
export const USDM_PRICE: LastPrice = {
  usd: ONE,
  low: ONE,
  decimals: 6,
  age: 0,
  status: "current",
  stale: false,
};

const mintRefusal = ({ verdicts }: InspectResponse) =>
  verdicts.find(({ action }) => action === "mint")?.refusal;

/** Whether the oracle rejects this price for minting, as `LastPrice.stale` says. */
export const isStale = (inspection: InspectResponse): boolean => Boolean(mintRefusal(inspection));

/** Whether the oracle shows a frozen or speed-limited price in place of the reports. */
const hidesReports = ({ verdicts }: InspectResponse): boolean =>
  verdicts.some(({ action, refusal }) => action !== "redeem" && refusal);

const lower = (a: bigint, b: bigint): bigint => (a < b ? a : b);

/** `lastMedian` is that of the feeders, if the inspection hides it. */
function priceOf(inspection: InspectResponse, decimals: number, lastMedian?: string): LastPrice | undefined {
  const { price, held, anchor, path } = inspection;
  if (!price) return undefined;
  const code = mintRefusal(inspection)?.code;
  const reported = parseUnits(lastMedian ?? price.median, 18);
  // A price may be paused because its reports are false, so they can only lower it.
  const usd = code === "paused" ? lower(reported, parseUnits(price.median, 18)) : reported;
  // The anchor trails every small fall, which matters only beyond 1%.
  const lags = held || parseUnits(anchor ?? "0", 18) - usd > usd / 100n;
  const status = code === "paused" ? code : code ? "stale" : lags ? "held" : "current";
  const low = lower(usd, parseUnits(price.band.low, 18));
  const frozen = code === "paused" && { frozen: parseUnits(price.median, 18) };
  // With several legs, a pool or feeders measure the price too.
  const fixed = path.length === 1 && path[0]?.source === "fixed" && { fixed: true };
  return { usd, low, decimals, age: price.age, status, stale: code !== undefined, ...frozen, ...fixed };
}

/** One asset's price, which is undefined if it is unknown. For USDM, use `USDM_PRICE`. */
export function lastPrice(
  network: Network,
  { id, decimals }: Asset,
): Query<{ price: LastPrice | undefined }> {
  const inspect = network.query("oracle", { inspect: { asset: id } });
  const feeds = network.query("oracle", { feeds: { asset: id } });
  const page = (
    { path, data, shownAs }: Query<unknown>,
    read: (bytes: Uint8Array) => LastPrice | undefined,
  ) => ({
    key: `${inspect.key} with ${decimals} decimals`,
    path,
    data,
    shownAs,
    read: (bytes: Uint8Array) => ({ price: read(bytes) }),
  });
  return {
    ...page(inspect, (bytes) => priceOf(inspect.read(bytes), decimals)),
    more({ price }, first) {
      const inspection = inspect.read(first);
      if (!price || price.fixed || !hidesReports(inspection)) return undefined;
      return page(feeds, (bytes) => priceOf(inspection, decimals, feeds.read(bytes).last_median?.price));
    },
  };
}

/** The last reported prices of these assets and of USDM, however old they are. */
export async function oraclePrices(chain: Querier, network: Network, assets: Asset[]): Promise<LastPrices> {
  const prices: LastPrices = new Map([[network.asset("USDM").key, USDM_PRICE]]);
  const distinct = new Map(assets.map((asset) => [asset.key, asset]));
  await Promise.all(
    [...distinct].map(async ([key, asset]) => {
      if (prices.has(key) || !network.has("oracle")) return;
      const found = await chain.query(lastPrice(network, asset)).catch((error) => {
        // A missing price lifts a trade's limit, so a faulty node must not pass for one.
        if (error instanceof QueryFailed) return undefined;
        throw error;
      });
      if (!found?.price) return;
      // The treasury may have listed an asset after the network file was written.
      const known =
        network.knownAsset(asset.id) ??
        (await chain.query(network.query("treasury", { assets: {} }))).assets.find(
          (each) => assetKey(each.asset) === key,
        );
      if (known) prices.set(key, { ...found.price, decimals: known.decimals });
    }),
  );
  return prices;
}

/** The least reliable status among the prices of these assets, and the greatest age in seconds. */
export function reliability(prices: LastPrices, assets: Asset[]): { status: PriceStatus; age: number } {
  const found = assets.map(({ key }) => prices.get(key) ?? { status: "unknown", age: 0 });
  const worst = (["unknown", "paused", "stale", "held"] as const).find((status) =>
    found.some((each) => each.status === status),
  );
  return { status: worst ?? "current", age: Math.max(0, ...found.map(({ age }) => age)) };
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
