// Gas prices, and the choice of fee coin.

import { parseUnits } from "./amount.js";
import type { Network } from "./network.js";
import { type Querier, unlessRefused } from "./node.js";
import type { Query } from "./query.js";
import { decodeFields, encodeFields, toText } from "./wire.js";

/** `price` is in 10^-18 base units of the coin for one unit of gas. */
export type GasPrice = { denom: string; price: bigint };

const ONE = 10n ** 18n;
/** Allows for a market price that rises before the block, in percent. */
const MARKET_MARGIN = 125n;
/** Max gas price accepted from a node, as a multiple of the network file's price. */
const MAX_SURGE = 100n;
/** More gas than a swap through four pools or an exit to twenty assets needs. */
const AMPLE_GAS = 2_000_000;
/** Gas that "Max" reserves fees for: its own transaction, and about ten ordinary ones after it. */
const RESERVED_GAS = 8_000_000;

/** A decimal that is nested in these fields of the response. */
const marketQuery = (path: string, data: string, fields: number[]): Query<bigint> => ({
  key: path + data,
  path,
  data,
  read(bytes) {
    const text = toText(
      fields.reduce((outer, at) => decodeFields(outer).get(at)?.[0] ?? new Uint8Array(), bytes),
    );
    return /^\d+$/.test(text) ? BigInt(text) : 0n;
  },
  shownAs: { message: path },
});

/** 0 without a fee market. Those of Osmosis and Injective quote only the chain's own coin. */
async function marketPrice(chain: Querier, denom: string, own: boolean): Promise<bigint> {
  const queries = [marketQuery("/feemarket.feemarket.v1.Query/GasPrice", encodeFields(denom), [1, 2])];
  if (own) {
    queries.push(
      marketQuery("/osmosis.txfees.v1beta1.Query/GetEipBaseFee", "", [1]),
      marketQuery("/injective.txfees.v1beta1.Query/GetEipBaseFee", "", [1, 1]),
    );
  }
  const prices = await Promise.all(queries.map((query) => unlessRefused(chain.query(query))));
  return prices.find(Boolean) ?? 0n;
}

/**
 * The price of gas in each accepted coin: the fee market's if there is one, else the network file's. The market's
 * price counts only up to 100 times the file's price, because a node must not be able to name any fee.
 */
export const gasPrices = (chain: Querier, network: Network): Promise<GasPrice[]> =>
  Promise.all(
    network.feeCoins.map(async ({ denom, average, minimum }) => {
      const [listed, floor] = [atomics(average), atomics(minimum)];
      const own = denom === network.file.fees.fee_tokens[0]?.denom;
      const market = await marketPrice(chain, denom, own);
      if (market === 0n) return { denom, price: listed };
      const limit = listed * MAX_SURGE;
      const price = ((market < limit ? market : limit) * MARKET_MARGIN) / 100n;
      return { denom, price: price < floor ? floor : price };
    }),
  );

/** The network file's price of gas in each accepted coin. */
export const listedGasPrices = (network: Network): GasPrice[] =>
  network.feeCoins.map(({ denom, average }) => ({ denom, price: atomics(average) }));

/**
 * A listed price above 0.005 whole coins is in the wrong unit. With fewer than six decimals, a whole coin may be worth
 * as little as the base unit of another.
 */
export const maxListedPrice = (decimals: number): number =>
  decimals < 6 ? Infinity : 5 * 10 ** (decimals - 3);

/** The most that is offered for gas with this listed price. */
export const maxBid = ({ denom, price }: GasPrice): GasPrice => ({
  denom,
  price: (price * MAX_SURGE * MARKET_MARGIN) / 100n,
});

const atomics = (price: number): bigint =>
  parseUnits(price.toLocaleString("en-US", { useGrouping: false, maximumFractionDigits: 18 }), 18);

/** In base units, rounded up. */
export const feeFor = (gas: number, { price }: GasPrice): bigint => (BigInt(gas) * price + ONE - 1n) / ONE;

/** The fee reserve to keep when spending a whole balance: zero if another coin can pay the fee. */
export function feeReserve(prices: GasPrice[], coins: Map<string, bigint>, denom: string): bigint {
  const own = prices.find((each) => each.denom === denom);
  const other = prices.some(
    (each) => each !== own && (coins.get(each.denom) ?? 0n) >= feeFor(AMPLE_GAS, each),
  );
  return own === undefined || other ? 0n : feeFor(RESERVED_GAS, own);
}
