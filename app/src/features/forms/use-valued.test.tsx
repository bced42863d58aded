import { redemptionDeal } from "mars-sdk";
import type { RedeemReceipt } from "mars-sdk/schema/treasury";
import { expect, test } from "vitest";
import type { Terms } from "../../actions/exchange";
import { network } from "../../test/network";
import { fixedPrice, oracleOf, inspection as priced } from "../../test/oracle";
import { textOf } from "../../test/render";
import { ampleTreasury, treasury } from "../../test/treasury";
import { useValued } from "./use-valued";

function Exit() {
  const gets = [network.amount("6000USDC"), network.amount("0.1BTC")];
  const deal = { way: "exit", pays: network.amount("10000USDM"), gets, impact: 0n } as const;
  const terms = useValued<Terms>({ pays: [deal.pays], gets, facts: [], deal });
  return terms ? terms.warning?.text : "nothing to sign";
}

function warning(btc: object | undefined, usdc: object = priced("1")) {
  return textOf(<Exit />, { answers: { oracle: oracleOf({ BTC: btc, USDC: usdc }) }, now: 0 });
}

test("an exit warns of a loss or a missing price, once the oracle has answered", () => {
  expect(warning(priced("20000"))).toMatch(/^You lose 20/);
  expect(warning({ price: null })).toMatch(/^The oracle has no price for BTC.*\$6,000/);
  expect(warning(priced("40000"))).toBe("");
  expect(warning({ price: null }, new Error("timeout"))).toMatch(/^The oracle has no price for USDC and BTC/);
});

test("an exit warns of a price that is not current", () => {
  expect(warning(priced("40000", "paused"))).toMatch(/^The price of BTC is not current/);
});

test("a paused fixed price is called an assumption", () => {
  expect(warning(priced("40000"), fixedPrice())).toBe("");
  expect(warning(priced("40000", "paused"), fixedPrice("paused"))).toMatch(
    /^The price of BTC is not current.*USDC is only assumed/,
  );
});

test("an exit cannot be signed while a price is loading", () => {
  expect(warning(undefined)).toBe("nothing to sign");
});

/** Redeems 200 USDM at $1 per XMS, of which `queued` USDM wait. */
function Redemption({ queued }: { queued: bigint }) {
  const [now, later] = [`${(200n - queued) * 1_000_000n}`, `${queued * 1_000_000n}`];
  const receipt = { usdm: now, xms: now, queued: later, price: "1" } as RedeemReceipt;
  const deal = redemptionDeal(network, receipt);
  const terms = useValued<Terms>({ pays: [network.amount("200USDM")], gets: deal.gets, facts: [], deal });
  return terms?.warning?.severe ? "consent" : "none";
}

test.each([0n, 100n, 200n])("a redemption that queues %i USDM needs consent beyond 5%%", (queued) => {
  const at = (xms: string) =>
    textOf(<Redemption queued={queued} />, { answers: { oracle: oracleOf({ XMS: priced(xms) }) }, now: 0 });
  expect(["0.95", "0.949"].map(at)).toEqual(["none", "consent"]);
});

function Deposit({ other, curve }: { other: string; curve: NonNullable<Terms["curve"]> }) {
  const amounts = [network.amount("1000USDM"), network.amount(other)];
  const terms = useValued<Terms>({ pays: amounts, gets: amounts, facts: [], curve });
  return terms?.warning?.severe ? "consent" : "none";
}

test.each([
  ["4000XMS", "0.3", "constant product", "none"],
  ["4000XMS", "0.125", "constant product", "consent"],
  ["1000USDC", "0.95", "stable", "none"],
  ["1000USDC", "0.8", "stable", "consent"],
] as const)("a deposit of 1,000 USDM and %s at $%s", (other, price, curve, expected) => {
  const oracle = oracleOf({ XMS: priced(price), USDC: priced(price) });
  expect(
    textOf(<Deposit other={other} curve={curve} />, { answers: { oracle, treasury: ampleTreasury }, now: 0 }),
  ).toBe(expected);
});

function OneSided() {
  const gets = [network.amount("40USDM"), network.amount("40USDC")];
  return useValued<Terms>({ pays: [network.amount("100USDM")], gets, facts: [], curve: "stable" })?.warning
    ?.text;
}

test("the warning for a deposit values USDM as its amounts are shown", () => {
  const answers = { oracle: oracleOf({ USDC: priced("0.9") }), treasury };
  expect(textOf(<OneSided />, { answers, now: 0 })).toContain("you pay $90.00 for $72.00");
});
