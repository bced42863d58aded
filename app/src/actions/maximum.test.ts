import { bankBalances, mapQuery, type Querier, type Query } from "mars-sdk";
import { expect, test } from "vitest";
import { withCoins } from "../test/network";
import type { Exchange } from "./exchange";
import { largestAccepted, maximumOf } from "./maximum";

test.each([
  [123_456_789n, 200_000_000n, 123_456_789n],
  [100_000_000_000n, 41_666_666n, 41_660_000n],
  [50n, 7n, 7n],
  [50n, 0n, 0n],
])("of %i with a limit of %i, %i are accepted", async (most, limit, found) => {
  expect(await largestAccepted(most, async (amount) => amount <= limit)).toBe(found);
});

const network = withCoins();
const [pay, asset] = [network.asset("USDM"), network.asset("USDC")];

/** The account has 8.05 USDM and 2 USDC, and pays `usdc` for each USDM. */
test.each<[string, Partial<Exchange>, bigint, boolean, bigint[]]>([
  ["keeps a reserve for fees", {}, 0n, true, [7_890_000n, 160_000n]],
  ["uses the reserve to settle", { most: 8_000_000n }, 0n, true, [8_000_000n, 0n]],
  ["never uses its own fee", { most: 8_000_000n }, 0n, false, [7_890_000n, 160_000n]],
  ["leaves room for a surcharge", { surcharge: 1n }, 0n, true, [7_889_999n, 160_000n]],
  ["is bounded by a second asset", {}, 3n, true, [666_600n, 0n]],
])("Max %s", async (_, bounds, usdc, affordable, expected) => {
  const coins = new Map([["uusdm", 8_050_000n]]);
  async function query({ key, derived }: Query<unknown>) {
    if (key.startsWith("/")) return 0n;
    if (key.startsWith("coins ")) return derived?.turn(coins) ?? coins;
    return key.includes("uusdc") ? 2_000_000n : 8_050_000n;
  }
  const previews: Exchange["previews"] = ({ amount }) => {
    const outcome = { pays: [{ asset, amount: amount * usdc }], gets: [], facts: [], calls: () => [] };
    return [mapQuery(bankBalances("mars1you"), () => ({ outcome }))];
  };
  const { amount, keeps } = await maximumOf(
    { chain: { query } as Querier, network, address: "mars1you", affords: async () => affordable },
    { verb: "", pays: [pay], gets: [], previews, ...bounds },
    { side: "pay", amount: 0n, pay, get: pay, tolerance: 0n },
  );
  expect([amount, keeps]).toEqual(expected);
});
