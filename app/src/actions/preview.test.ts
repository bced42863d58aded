import { expect, test } from "vitest";

import { network } from "../test/network";
import type { Exchange, Outcome } from "./exchange";
import { buttonLabel, choosePreview, insufficientBalance, usedOfLimits } from "./preview";

const [usdc, usdm, btc] = ["USDC", "USDM", "BTC"].map((symbol) => network.asset(symbol));
if (!usdc || !usdm || !btc) throw new Error("the network of the tests lacks an asset");

const outcome = (paid: bigint, got: bigint): Outcome => ({
  pays: [{ asset: usdc, amount: paid }],
  gets: [{ asset: usdm, amount: got }],
  facts: [],
  calls: () => [],
});
const mint: Exchange = { verb: "Mint", pays: [usdc], gets: [usdm], previews: () => [] };
const refusal = { code: "mint_limit", message: "", value: "900", limit: "500" } as const;

test("the first that succeeds counts, else the first refusal", () => {
  const good = outcome(1n, 1n);
  expect(choosePreview([{ refusal }, { outcome: good }])).toEqual({ outcome: good });
  expect(choosePreview([{}, { refusal }])).toEqual({ refusal });
  expect(choosePreview([])).toEqual({});
});

test("the best way is used unless another is chosen, and never one that merely succeeds", () => {
  const exit = { way: "exit", outcome: outcome(1n, 1n) } as const;
  const swap = { way: "swap", outcome: outcome(1n, 2n), best: true } as const;
  const minting = { way: "mint", refusal } as const;
  expect(choosePreview([exit, swap, minting])).toBe(swap);
  expect(choosePreview([exit, swap], "exit")).toBe(exit);
  expect(choosePreview([swap, minting], "mint")).toBe(minting);
  expect(choosePreview([exit, minting])).toBe(minting);
});

test("an amount counts towards the limits even if it was refused", () => {
  expect(usedOfLimits({ outcome: outcome(5n, 4n) }, usdc)).toEqual({ USDC: 5n, USDM: 4n });
  expect(usedOfLimits({ refusal }, usdc)).toEqual({ USDC: 0n, USDM: 900n });
  expect(usedOfLimits({ refusal: { ...refusal, code: "bridge_limit" } }, usdm)).toEqual({ USDM: 900n });
  expect(usedOfLimits({ refusal: { ...refusal, code: "no_price", value: "" } }, btc)).toEqual({ BTC: 0n });
});

test("an account cannot pay more than it has", () => {
  expect(insufficientBalance(outcome(2_000_000n, 1n), 1_500_000n, usdc)).toEqual({
    problem: "You have 1.5 USDC.",
    advice: "Enter a smaller amount.",
  });
  expect(insufficientBalance(outcome(2n, 1n), 2n, usdc)).toBeUndefined();
  expect(insufficientBalance(outcome(2n, 1n), undefined, usdc)).toBeUndefined();
});

test("the button says what happens", () => {
  expect(buttonLabel(mint, outcome(1n, 2_500_000n))).toBe("Mint 2.5 USDM");
  expect(buttonLabel(mint, undefined)).toBe("Mint");
});
