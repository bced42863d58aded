import { expect, test } from "vitest";

import { coinsNeeded, funded, inCoins, prefersCoins } from "../src/convert.js";
import { pay, send } from "../src/index.js";
import { withCoins } from "./network.js";

const [me, you, vault] = [`mars1${"q".repeat(38)}`, `mars1${"p".repeat(38)}`, `mars1${"z".repeat(58)}`];
const ten = { asset: withCoins().asset("USDM"), amount: 10n };
const holds = (tokens: bigint) => [{ token: "mars1usdm", denom: "uusdm", tokens, paysFees: true }];
const coins = (amount: string) => [{ denom: "uusdm", amount }];
const token = (msg: object) => ({ contract: "mars1usdm", msg });
const sale = pay("mars1swap", ten, {});

test("each message gets the coins that its tokens lack", () => {
  const sales = [sale, sale, sale];
  expect(funded(sales, holds(13n))).toEqual([
    sale,
    { ...sale, funds: coins("7") },
    { ...sale, funds: coins("10") },
  ]);
  expect(coinsNeeded(sales, holds(13n), "uusdm")).toBe(17n);
});

test("coins become tokens before an allowance, and the rest coins again", () => {
  const allow = token({ increase_allowance: { amount: "10" } });
  expect(inCoins([allow], holds(4n), me, [])).toEqual([
    { ...token({ from_coins: {} }), funds: coins("6") },
    allow,
    token({ to_coins: {} }),
  ]);
});

test("people are paid in coins, contracts in tokens", () => {
  const payment = { to: you, coins: coins("10") };
  expect(inCoins([send(you, ten)], holds(0n), me, [])).toEqual([payment]);
  expect(inCoins([send(you, ten)], holds(3n), me, [])).toEqual([
    token({ to_coins: { amount: "3" } }),
    payment,
  ]);
  expect(inCoins([send(vault, ten)], holds(0n), me, [])).toEqual([
    { ...send(vault, ten), funds: coins("10") },
  ]);
});

test("people whom a contract pays in tokens are topped up once", () => {
  const paid = (contract: string) =>
    [vault, you, you, me].map((to) => ({
      type: "wasm",
      attributes: [
        { key: "_contract_address", value: contract },
        { key: "to", value: to },
      ],
    }));
  expect(inCoins([sale], holds(10n), me, paid("mars1usdm"))).toEqual([
    sale,
    token({ to_coins: {} }),
    token({ top_up: { account: you } }),
  ]);
  expect(inCoins([sale], holds(10n), me, paid("mars1other"))).toEqual([sale]);
});

test.each([
  [true, 5n, true],
  [false, 0n, false],
  ["as_needed", 5n, false],
  ["as_needed", 0n, true],
] as const)("with convert = %s and %s umars, coins are preferred: %s", (convert, mars, expected) => {
  expect(
    prefersCoins(
      withCoins(convert),
      new Map([
        ["umars", mars],
        ["uusdm", 9n],
      ]),
    ),
  ).toBe(expected);
});
