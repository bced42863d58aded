// Chooses the coin and the price of a transaction's fee.

import { type AssetAmount, showAmount } from "../amount.js";
import { feeFor, type GasPrice, listedGasPrices, maxListedPrice } from "../fees.js";
import type { Network } from "../network.js";
import { NotSent } from "./errors.js";

export type Fee = AssetAmount & { denom: string };

/**
 * The fee in the first coin of which the sender can `spare` enough, and the prices on offer. If `prices` are too high
 * in every coin, it offers the listed ones, which are enough for the priority lane or a block with room.
 */
export function chooseFee(
  network: Network,
  gas: number,
  prices: GasPrice[],
  spare: (denom: string) => bigint,
): { fee: Fee; gasPrices: GasPrice[] } {
  const feeAt = (price: GasPrice): Fee => ({
    denom: price.denom,
    asset: network.assetOfCoin(price.denom),
    amount: feeFor(gas, price),
  });
  const listed = atMost(prices, listedGasPrices(network));
  for (const gasPrices of [prices, listed]) {
    const fee = gasPrices.map(feeAt).find(({ denom, amount }) => amount <= spare(denom));
    if (fee !== undefined) return { fee, gasPrices };
  }
  const fees = listed.map(feeAt).map(showAmount);
  throw new NotSent("no fee", `Too little is left for the fee of ${fees.join(" or ")}.`);
}

export const atMost = (prices: GasPrice[], limits: GasPrice[]): GasPrice[] =>
  prices.map((each) => limits.find((max) => max.denom === each.denom && max.price < each.price) ?? each);

export function checkListedPrices(network: Network): void {
  for (const { denom, average, minimum } of network.feeCoins) {
    const [price, limit] = [Math.max(average, minimum), maxListedPrice(network.assetOfCoin(denom).decimals)];
    if (price <= limit) continue;
    throw new NotSent(
      "rejected",
      `The network file's gas price of ${denom} is ${price}, and the limit is ${limit}. It must be in base units for one unit of gas, like 0.025.`,
    );
  }
}
