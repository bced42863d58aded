import { expect, test } from "vitest";
import type { Terms } from "../../actions/exchange";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { useValued } from "./use-valued";

function Exit() {
  const gets = [network.amount("6000USDC"), network.amount("0.1BTC")];
  const terms = useValued<Terms>({ pays: [network.amount("10000USDM")], gets, facts: [], exits: true });
  return terms ? terms.warning?.text : "nothing to sign";
}

const priced = (median: string, ...verdicts: object[]) => ({ price: { median }, verdicts });

function warning(btc: object | undefined, usdc: object = priced("1")) {
  const inspect = ({ asset }: { asset: never }) => (network.assetOf(asset).symbol === "BTC" ? btc : usdc);
  return textOf(<Exit />, { answers: { oracle: { inspect } }, now: 0 });
}

test("an exit warns of a loss or a missing price, once the oracle has answered", () => {
  expect(warning(priced("20000"))).toMatch(/^You lose 20/);
  expect(warning({ price: null })).toMatch(/^The oracle has no price for BTC.*\$6,000/);
  expect(warning(priced("40000"))).toBe("");
  expect(warning({ price: null }, new Error("timeout"))).toMatch(/^The oracle has no price for USDC and BTC/);
});

test("an exit warns of a price that is not current", () => {
  const paused = { action: "mint", refusal: { code: "paused" } };
  expect(warning(priced("40000", paused))).toMatch(/^The price of BTC is not current/);
});

test("an exit cannot be signed while a price is loading", () => {
  expect(warning(undefined)).toBe("nothing to sign");
});
