import { expect, test } from "vitest";

import vectors from "../../tests/vectors/conversions.json" with { type: "json" };
import { coinsNeeded, funded, inCoins, keepingCoins, payees, prefersCoins } from "../src/convert.js";
import { pay, send } from "../src/index.js";
import { withCoins } from "./network.js";

const [me, you, vault] = [`mars1${"q".repeat(38)}`, `mars1${"p".repeat(38)}`, `mars1${"z".repeat(58)}`];
const ten = { asset: withCoins().asset("USDM"), amount: 10n };
const holds = (tokens: bigint) => [
  { token: "mars1usdm", denom: "uusdm", tokens, coins: 100n, paysFees: true },
];
const coins = (amount: string) => [{ denom: "uusdm", amount }];
const token = (msg: object) => ({ contract: "mars1usdm", msg });
const sale = pay("mars1swap", ten, {});

/** A message as the vectors write it. */
function step([name, amount, attached]: (string | null)[]) {
  if (name === "bank") return { to: you, coins: coins(`${attached}`) };
  const call =
    name === "call" ? { contract: vault, msg: {} } : token({ [`${name}`]: amount ? { amount } : {} });
  return attached ? { ...call, funds: coins(attached) } : call;
}

test.each(vectors.conversions)("$name", ({ messages, tokens, coins, keeping_tokens, keeping_coins }) => {
  const holdings = holds(BigInt(tokens)).map((each) => ({ ...each, coins: BigInt(coins) }));
  expect(funded(messages.map(step), holdings)).toEqual(keeping_tokens.map(step));
  expect(holdings.reduce(keepingCoins, messages.map(step))).toEqual(keeping_coins.map(step));
});

test("coins are needed for what the tokens lack", () => {
  expect(coinsNeeded([sale, sale, sale], holds(13n), "uusdm")).toBe(17n);
});

test("the sender's own conversion is not undone", () => {
  const unlock = [step(["from_coins", null, "10"])];
  expect(inCoins(unlock, holds(4n), me, [])).toEqual(unlock);
});

test("people are paid in coins, contracts in tokens", () => {
  const payment = { to: you, coins: coins("10") };
  expect(inCoins([send(you, ten)], holds(0n), me, [])).toEqual([payment]);
  expect(inCoins([send(you, ten)], holds(3n), me, [])).toEqual([token({ to_coins: {} }), payment]);
  expect(inCoins([send(vault, ten)], holds(0n), me, [])).toEqual([
    { ...send(vault, ten), funds: coins("10") },
  ]);
});

test("people whom a contract pays in tokens are listed once", () => {
  const paid = (contract: string) =>
    [vault, you, you, me].map((to) => ({
      type: "wasm",
      attributes: [
        { key: "_contract_address", value: contract },
        { key: "to", value: to },
      ],
    }));
  const inFunds = { ...sale, funds: coins("10") };
  expect(inCoins([sale], holds(0n), me, paid("mars1usdm"))).toEqual([inFunds, token({ to_coins: {} })]);
  const people = (contract: string) =>
    payees([sale], holds(0n), me, paid(contract)).flatMap(([, all]) => all);
  expect([people("mars1usdm"), people("mars1other")]).toEqual([[you], []]);
  expect(inCoins([sale], holds(0n), me, paid("mars1other"))).toEqual([inFunds]);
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
