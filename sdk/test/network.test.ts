import { expect, test } from "vitest";
import { Network } from "../src/network.js";
import { file } from "./network.js";

test("a listed asset never takes the symbol of another", () => {
  const { assets } = new Network(file, [
    { id: { native: "uusdt" }, decimals: 6 },
    { id: { cw20: "mars1abcdef" }, decimals: 6, symbol: "usdc" },
    { id: { native: "ibc/00ABCDEF" }, decimals: 18 },
  ]);
  expect(assets.slice(-3).map(({ symbol }) => symbol)).toEqual([
    "USDT",
    "Token-abcdef",
    "native:ibc/00ABCDEF",
  ]);
});

test.each(["USDrn", "XrnS", "uusdc", "SATS", "usd", "LP", "IP", "DAI DAL"])(
  "%s is reserved or looks like another unit",
  (claims) => {
    const listed = claims
      .split(" ")
      .map((symbol, at) => ({ id: { cw20: `mars1token${at}` }, decimals: 6, symbol }));
    const added = new Network(file, listed).assets.slice(file.assets.length);
    expect(added.map(({ symbol }) => symbol)).toEqual(listed.map((_, at) => `Token-token${at}`));
  },
);

test("a symbol stands for the display unit, even if another has more decimals", () => {
  const denom_units = [
    { denom: "unibi", exponent: 0 },
    { denom: "nibi", exponent: 6 },
    { denom: "attonibi", exponent: 18 },
  ];
  const assets = [{ base: "unibi", symbol: "NIBI", name: "Nibiru", display: "nibi", denom_units }];
  expect(new Network({ ...file, assets }).amount("1 NIBI").amount).toBe(1_000_000n);
});
