import type { Asset } from "mars-sdk";
import { expect, test } from "vitest";
import type { Terms } from "../../actions/exchange";
import { isCovered, isRequoted, withEscrowNews } from "../../actions/requote";
import { Unchecked } from "../../chain/escrow/unchecked";
import { network } from "../../test/network";
import { textOf } from "../../test/render";
import { useStranded } from "./use-stranded";

const [usdm, xms, voucher] = [
  network.asset("USDM"),
  network.asset("XMS"),
  network.assetOf({ native: "ibc/AB" }),
];
const abroad = { ...voucher, key: `${voucher.key}@noble-1`, id: { native: "uusdc" }, local: voucher };
const source = { chainId: "noble-1" };
const FROZEN = { freeze: { source, transfer: "frozen" } };

const sums = (assets: Asset[]) => assets.map((asset) => ({ asset, amount: 1n }));
const trade = (pays: Asset[], gets: Asset[]): Terms => ({ pays: sums(pays), gets: sums(gets), facts: [] });
const sale = { ...trade([usdm], [abroad]), facts: [{ name: "Arrives", value: "Soon" }] };

type Result = ReturnType<typeof useStranded>;

function Form({ terms, found }: { terms: Terms; found: Result[] }) {
  found.push(useStranded(terms));
  return null;
}

function checked(terms: Terms, loads: Record<string, unknown>): Result {
  const found: Result[] = [];
  textOf(<Form terms={terms} found={found} />, { answers: {}, now: 0, loads });
  return found[0] ?? expect.unreachable();
}

test.each<[string, Terms, boolean]>([
  ["an exit", trade([usdm], [xms, voucher]), true],
  ["a sale to the issuer's chain", sale, true],
  ["a transfer there", trade([voucher], [abroad]), true],
  ["the same on the page Other chains", { ...trade([voucher], []), returns: voucher }, true],
  ["selling the voucher", trade([voucher], [usdm]), false],
  ["withdrawing collateral", trade([], [voucher]), false],
  ["a trade of other assets", trade([usdm], [xms]), false],
])("during a freeze, %s", (_, terms, asks) => {
  expect(checked(terms, FROZEN).terms?.warning?.severe ?? false).toBe(asks);
});

test.each([
  [FROZEN, "Maybe not: see the warning", false],
  [{ escrow: { source, shortfall: 1n } }, "Maybe not: see the warning", false],
  [{ freeze: { source, transfer: "allowed" } }, "Soon", false],
  [{}, "Checking…", true],
])("a sale promises its arrival only after the check: %#", (loads, value, waits) => {
  expect(checked(sale, loads)).toMatchObject({ terms: { facts: [{ value }] }, waits });
});

/** False for a mere note, and undefined if nothing is said. */
const needsConsent = (terms?: Terms) => terms?.warning?.severe ?? (terms?.unchecked ? false : undefined);

const UNKNOWN = "Unknown: not checked for a freeze";
const FAILED = { freeze: { source, transfer: "failed" } };
const holding = (escrow: bigint) => ({ escrow: { source, escrow, shortfall: 0n } });

test.each([
  ["the node is down", { freeze: new Unchecked("unanswered") }, UNKNOWN, false],
  ["the node hangs", { freeze: new Unchecked("slow") }, UNKNOWN, false],
  ["the probe's code is not loaded", { freeze: new Error("offline") }, UNKNOWN, false],
  ["a full escrow cannot send", { ...FAILED, ...holding(5n) }, "Maybe not: see the warning", true],
  ["an escrow without figures cannot send", FAILED, "Maybe not: see the warning", true],
  ["the escrow is empty", { ...FAILED, ...holding(0n) }, "Soon", undefined],
  ["no issuer is listed", { freeze: new Unchecked("unlisted") }, "Soon", undefined],
  ["the connection cannot be checked", { freeze: new Unchecked("unsupported") }, "Soon", undefined],
])("without a verdict because %s", (_, loads, arrives, severe) => {
  const { terms, waits } = checked(sale, loads);
  expect([terms?.facts[0]?.value, needsConsent(terms), waits]).toEqual([arrives, severe, false]);
  const exit = checked(trade([usdm], [voucher]), loads);
  expect([needsConsent(exit.terms), exit.waits]).toEqual([severe, false]);
});

test("a flaky node interrupts a review only with worse news, and never as a new quote", () => {
  const [fine, down] = [{ freeze: { source, transfer: "allowed" } }, { freeze: new Unchecked("unanswered") }];
  let shown: Terms = sale;
  const seen = [fine, down, fine, FAILED, down, FAILED, fine, FROZEN, FAILED, FROZEN].map((loads) => {
    const { terms = expect.unreachable() } = checked(sale, loads);
    const before = shown;
    shown = withEscrowNews(shown, terms);
    expect(isRequoted(shown, terms)).toBe(false);
    return shown === before ? "same" : [shown.facts[0]?.value, needsConsent(shown)];
  });
  const [noted, warned] = [
    [UNKNOWN, false],
    ["Maybe not: see the warning", true],
  ];
  expect(seen).toEqual(["same", noted, "same", warned, "same", "same", "same", warned, "same", "same"]);
});

test("news of an escrow does not slip other figures into a review", () => {
  const { terms = expect.unreachable() } = checked(
    { ...sale, gets: [{ asset: abroad, amount: 9n }] },
    FROZEN,
  );
  const shown = withEscrowNews(sale, terms);
  expect([shown.gets, isRequoted(shown, terms)]).toEqual([sale.gets, true]);
});

test("an exit on this chain never waits for the other one", () => {
  expect(checked(trade([usdm], [voucher]), {}).waits).toBe(false);
});

test("consent to a small shortfall does not cover a freeze", () => {
  const short = checked(sale, { escrow: { source, shortfall: 1n } }).terms;
  expect(isCovered(checked(sale, FROZEN).terms?.warning, short?.warning)).toBe(false);
});

test("consent to a poor price does not cover a freeze that is found later", () => {
  const warning = { text: "Poor.", severe: true, losses: { oracle: 900n } };
  expect(isCovered(checked({ ...sale, warning }, FROZEN).terms?.warning, warning)).toBe(false);
});
