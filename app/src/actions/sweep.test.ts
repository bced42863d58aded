import { expect, test } from "vitest";
import { network } from "../test/network";
import { sweep } from "./sweep";

const DENOMS = ["uusdc", "umars"];
/** 0.01 for a unit of gas, which makes the reserve 80,000. */
const PRICE = 10n ** 16n;

/** What moves of each coin. `tokens` add to the first balance, but cannot pay a fee. */
function moved(coins: bigint[], tokens = 0n, price = PRICE): (bigint | undefined)[] {
  const balances = DENOMS.map((denom, at) => ({
    asset: network.assetOfCoin(denom),
    amount: (coins[at] ?? 0n) + (at === 0 ? tokens : 0n),
  }));
  const bank = new Map(DENOMS.map((denom, at) => [denom, coins[at] ?? 0n]));
  const { moves } = sweep(
    network,
    balances,
    bank,
    DENOMS.map((denom) => ({ denom, price })),
  );
  return balances.map(({ asset }) => moves.find((each) => each.asset === asset)?.amount);
}

test("exactly one coin stays for fees: the first that covers the reserve, or else the one that goes furthest", () => {
  expect(moved([100_000n, 900_000n])).toEqual([20_000n, 900_000n]);
  expect(moved([5n, 900_000n])).toEqual([5n, 820_000n]);
  expect(moved([5n, 70_000n])).toEqual([5n, undefined]);
});

test("tokens are no reserve, and free gas needs none", () => {
  expect(moved([0n, 90_000n], 500_000n)).toEqual([500_000n, 10_000n]);
  expect(moved([30_000n, 0n], 500_000n)).toEqual([500_000n, undefined]);
  expect(moved([7n, 9n], 0n, 0n)).toEqual([7n, 9n]);
});
