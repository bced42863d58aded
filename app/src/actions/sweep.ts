import { type AssetAmount, feeReserve, type GasPrice, type Network } from "mars-sdk";

export type Sweep = { moves: AssetAmount[]; keeps: AssetAmount | undefined };

/**
 * Splits an account's balances into what it can send at once, and the fee reserve of "Max" in a single coin. The reserve
 * comes out of the bank's `coins`, because tokens cannot pay fees.
 */
export function sweep(
  network: Network,
  balances: AssetAmount[],
  coins: Map<string, bigint>,
  prices: GasPrice[],
): Sweep {
  const [best] = prices
    .map((price) => {
      const [held, reserve] = [coins.get(price.denom) ?? 0n, feeReserve([price], coins, price.denom)];
      const asset = network.assetOfCoin(price.denom);
      return held >= reserve
        ? { asset, amount: reserve, covered: 1 }
        : { asset, amount: held, covered: Number(held) / Number(reserve) };
    })
    .sort((a, b) => b.covered - a.covered);
  const keeps = best?.amount ? { asset: best.asset, amount: best.amount } : undefined;
  const moves = balances
    .map(({ asset, amount }) => ({
      asset,
      amount: asset.key === keeps?.asset.key ? amount - keeps.amount : amount,
    }))
    .filter(({ amount }) => amount > 0n);
  return { moves, keeps };
}
