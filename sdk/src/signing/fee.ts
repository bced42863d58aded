// Chooses the coin and the price of a transaction's fee.

import { type AssetAmount, showAmount } from "../amount.js";
import { feeFor, type GasPrice, listedGasPrices, maxListedPrice } from "../fees.js";
import type { Coin } from "../message.js";
import type { Network } from "../network.js";
import { NodeError } from "../rpc.js";
import { NotSent } from "./errors.js";

export type Fee = AssetAmount & { denom: string };

export const coinsOf = ({ denom, amount }: Fee): Coin[] =>
  amount === 0n ? [] : [{ denom, amount: amount.toString() }];

/** Who pays a fee. `refusal` explains why none of the `fees` is covered. */
export type Payer = { covers(fee: Fee): boolean | Promise<boolean>; refusal(fees: string): string };

/** The sender, who can `spare` so much of each coin. */
export const ownCoins = (spare: (denom: string) => bigint): Payer => ({
  covers: ({ denom, amount }) => amount <= spare(denom),
  refusal: (fees) => `Too little is left for the fee of ${fees}.`,
});

/** An allowance can limit coins, amounts, periods and messages, so only a simulation tells what it covers. */
export function allowanceOf(granter: string, simulate: (fee: Coin[]) => Promise<unknown>): Payer {
  const reasons = new Set<string>();
  return {
    async covers(fee) {
      try {
        await simulate(coinsOf(fee));
        return true;
      } catch (error) {
        const reason = error instanceof NodeError && GRANTERS_FAULT.exec(error.message)?.[0];
        if (!reason) throw error;
        reasons.add(reason);
        return false;
      }
    },
    refusal: (fees) =>
      `The fee granter ${granter} does not cover the fee of ${fees}: ${[...reasons].join(", ")}.`,
  };
}

const GRANTERS_FAULT =
  /fee-grant not found|fee limit exceeded|fee allowance expired|message not allowed|insufficient funds/;

/**
 * The fee in the first coin that the payer covers, and the prices on offer. If `prices` are too high in every coin, it
 * offers the listed ones, which are enough for the priority lane or a block with room.
 */
export async function chooseFee(
  network: Network,
  gas: number,
  prices: GasPrice[],
  payer: Payer,
): Promise<{ fee: Fee; gasPrices: GasPrice[] }> {
  const feeAt = (price: GasPrice): Fee => ({
    denom: price.denom,
    asset: network.assetOfCoin(price.denom),
    amount: feeFor(gas, price),
  });
  const listed = atMost(prices, listedGasPrices(network));
  for (const gasPrices of [prices, listed]) {
    for (const fee of gasPrices.map(feeAt)) if (await payer.covers(fee)) return { fee, gasPrices };
  }
  const fees = listed.map(feeAt).map(showAmount);
  throw new NotSent("no fee", payer.refusal(fees.join(" or ")));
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
