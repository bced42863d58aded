import { expect, test } from "vitest";

import vectors from "../../tests/vectors/fees.json" with { type: "json" };
import { maxListedPrice } from "../src/fees.js";
import { feeFor, feeReserve, gasPrices, Mars, parseUnits } from "../src/index.js";
import { isRaise } from "../src/signing/bidding.js";
import { gasLimit } from "../src/signing/gas.js";
import { file, network, withCoins } from "./network.js";
import { abci, node, serve } from "./node.js";
import { message } from "./protobuf.js";

const decimal = (text: string) => `${parseUnits(text, 18)}`;

test.each([
  ["/none", message(), 30_000n],
  ["/feemarket", message([1, message([1, "umars"], [2, decimal("0.4")])]), 500_000n],
  ["/osmosis", message([1, decimal("0.008")]), 10_000n],
  ["/injective", message([1, message([1, decimal("0.08")])]), 100_000n],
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
  expect([kept(39_999n, "uusdm"), kept(40_000n, "uusdm"), kept(0n, "sats")]).toEqual([160_000n, 0n, 0n]);
});

test.each(vectors.fees)("$name", async ({ listed, minimum, market, gas, fee }) => {
  const token = { denom: "umars", average_gas_price: Number(listed), fixed_min_gas_price: Number(minimum) };
  const mars = new Mars({ ...file, fees: { fee_tokens: [token] } });
  serve(
    node(({ params }) =>
      abci(market && params.path?.startsWith("/osmosis") ? message([1, decimal(market)]) : "unknown"),
    ),
  );
  const [price] = await gasPrices(mars, mars.network);
  expect(price && `${feeFor(gas, price)}`).toBe(fee);
});

test.each(vectors.listed_prices)("$name", ({ price, decimals, refused }) => {
  expect(price > maxListedPrice(decimals)).toBe(refused);
});

test.each(vectors.raises)("$name", ({ offered, fee, replaces }) => {
  expect(isRaise(BigInt(offered), BigInt(fee))).toBe(replaces);
});

test.each(vectors.gas_limits)("$name", async ({ used, events, assets, limit }) => {
  const emitted = events.map(([type = "", value = ""]) => ({ type, attributes: [{ key: "action", value }] }));
  expect(await gasLimit(used, emitted, async () => assets)).toBe(limit);
});
