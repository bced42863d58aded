import { expect, test } from "vitest";

import { file } from "../test/network";
import { Network } from "./network";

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
