import { expect, test } from "vitest";

import { feeFor, feeReserve, gasPrices, Mars, parseUnits } from "../src/index.js";
import { file, network, withCoins } from "./network.js";
import { abci, node, serve } from "./node.js";
import { message } from "./protobuf.js";

const decimal = (text: string) => `${parseUnits(text, 18)}`;

test.each([
  ["/none", message(), 30_000n],
  ["/feemarket", message([1, message([1, "umars"], [2, decimal("0.4")])]), 500_000n],
  ["/osmosis", message([1, decimal("0.008")]), 10_000n],
  ["/injective", message([1, message([1, decimal("0.08")])]), 100_000n],
  ["/osmosis", message([1, decimal("1000000")]), 3_000_000n],
])("the price of a million gas with the fee market %s", async (module, response, fee) => {
  serve(node(({ params }) => abci(params.path?.startsWith(module) ? response : "unknown query path")));
  expect((await gasPrices(new Mars(file), network)).map((price) => feeFor(1_000_000, price))).toEqual([fee]);
});

test("USDM comes first where clients convert", () => {
  expect([true, false].map((convert) => withCoins(convert).feeCoins[0]?.denom)).toEqual(["uusdm", "umars"]);
});

test("money is kept for the fee only if no other coin can pay it", () => {
  const prices = ["uusdm", "umars"].map((denom) => ({ denom, price: parseUnits("0.02", 18) }));
  const kept = (mars: bigint, denom: string) => feeReserve(prices, new Map([["umars", mars]]), denom);
  expect([kept(39_999n, "uusdm"), kept(40_000n, "uusdm"), kept(0n, "sats")]).toEqual([40_000n, 0n, 0n]);
});
