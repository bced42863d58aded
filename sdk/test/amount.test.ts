import { expect, test } from "vitest";

import { Mars, Network, showAmount } from "../src/index.js";
import { file, network } from "./network.js";

test.each([
  ["12.5 USDM", 12_500_000n],
  ["0.00000001 BTC", 1n],
  ["9007199254740993 XMS", 9_007_199_254_740_993_000_000n],
])("%s is exact", (text, amount) => {
  expect(network.amount(text).amount).toBe(amount);
  expect(showAmount(network.amount(text))).toBe(text);
});

test.each(["4,50 USDM", "1.000.000 USDM", "-1 USDM", "1e6 USDM", "0.0000001 USDM", "5", "5 DOGE"])(
  "%s is refused",
  (text) => {
    expect(() => network.amount(text)).toThrow(RangeError);
  },
);

test("the wrong asset, and a recipient that credits nobody, are refused", () => {
  expect(() => new Mars(file).stake("5 USDM")).toThrow("not a positive amount of XMS");
  expect(() => new Mars(file).transfer("mars1treasury", "5 USDM")).toThrow("lost");
});

test("in a registry's file, an address does not make a cw20 token, and symbols repeat", () => {
  const bridged = {
    base: "ibc/AB",
    symbol: "USDC",
    name: "",
    type_asset: "ics20",
    address: "0xa0",
    denom_units: [{ denom: "usdc", exponent: 6 }],
  };
  const registry = new Network({ ...file, assets: [...file.assets, bridged] });
  expect(registry.assets.at(-1)?.id).toEqual({ native: "ibc/AB" });
  expect(() => registry.amount("1 USDC")).toThrow("can mean");
});
