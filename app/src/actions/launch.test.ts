// Shares in genesis and the sale, with the figures that the contracts are tested with.

import type { DepositResponse, EventResponse, LaunchReceipt } from "mars-sdk/schema/genesis";
import { expect, test } from "vitest";

import { answered, network } from "../test/network";
import type { Exchange, Input, Preview } from "./exchange";
import { deposit, launchShare, weightOf } from "./genesis";
import { refund, stageOf } from "./raise";
import { buy, saleOutcome, saleShare } from "./sale";

const ONE = 1_000_000n;
const DAY = 86_400;
const usdc = network.asset("USDC");

const terms = {
  asset: usdc.id,
  start: 0,
  duration: 3 * DAY,
  cap: "100000000000000",
  minimum: "2000000000000",
  bonus: "7000000000",
  mode: { existing_market: {} },
};
const receipt = (accepted: bigint, wanted = accepted) =>
  ({ accepted: `${accepted}`, wanted: `${wanted}`, usdm: `${accepted}` }) as LaunchReceipt;

const preview = (exchange: Exchange, amount: bigint, answer: unknown): Preview => {
  const typed: Input = { side: "pay", amount, pay: usdc, get: usdc, tolerance: 50n };
  const [query] = exchange.previews(typed);
  if (query === undefined) throw new Error("there is no preview");
  return answered(query, answer);
};

test("an event opens, ends, and shows what became of it", () => {
  const event = { status: "open", funded: true, end: 20 } as const;
  expect([9, 10, 19, 20].map((now) => stageOf(event, 10, now))).toEqual(["before", "open", "open", "over"]);
  expect(stageOf({ ...event, funded: false }, 10, 15)).toBe("unfunded");
  expect(stageOf({ ...event, status: "expired" }, 10, 15)).toBe("expired");
});

test("a part of every deposit is accepted, and rounded against the depositor", () => {
  expect([100n, 200n, 700n].map((own) => refund(own, 333n, 1_000n))).toEqual([66n, 133n, 466n]);
  const all = { amount: 1_000n, weight: 1n };
  const usdm = [100n, 200n, 700n].map(
    (amount) => launchShare({ amount, weight: 0n }, all, receipt(333n), terms).usdm,
  );
  expect(usdm).toEqual([33n, 66n, 233n]);
});

test("the bonus is shared by amount and time", () => {
  const end = 3 * DAY;
  const [early, late] = [
    { amount: 1_000n * ONE, weight: weightOf(1_000n * ONE, end, 0) },
    { amount: 3_000n * ONE, weight: weightOf(3_000n * ONE, end, end - 6 * 3_600) },
  ];
  const all = { amount: early.amount + late.amount, weight: early.weight + late.weight };
  const shares = [early, late].map((own) => launchShare(own, all, receipt(all.amount), terms));
  expect(shares.map(({ bonus }) => bonus)).toEqual([4_000n * ONE, 3_000n * ONE]);
});

test("with an existing market, the bonus shrinks with what is accepted", () => {
  const own = { amount: 100n, weight: 1n };
  expect(launchShare(own, own, receipt(10n, 100n), terms).bonus).toBe(700n * ONE);
  const fresh = { ...terms, mode: { fresh: { max_open_price: "1" } } };
  expect(launchShare(own, own, receipt(10n, 100n), fresh).bonus).toBe(7_000n * ONE);
});

test("a deposit shows what it would get with the earlier ones, and what is still needed", () => {
  const event = { deposits: "1000000000", weights: "0", end: 3 * DAY } as EventResponse;
  const had = { amount: "1000000000", weight: "0" } as DepositResponse;
  const exchange = deposit(network, terms, event, had, 0);
  const { outcome } = preview(exchange, 500n * ONE, { receipt: receipt(1_500n * ONE) });
  expect(outcome?.facts.map(({ name, value }) => `${name}: ${value}`)).toEqual([
    "You would get: 1,500.00 USDM",
    "Bonus over 360 days: 7,000.00 XMS",
    "If nobody launches: 1,500 USDC back",
  ]);
  expect(outcome?.warning?.text).toBe("The launch still needs deposits for 1,998,500 USDM.");
  expect(outcome?.calls(0)).toEqual([
    { contract: "mars1genesis", msg: { deposit: {} }, funds: [{ denom: "uusdc", amount: "500000000" }] },
  ]);
});

test("a deposit is possible while a launch would be rejected", () => {
  const event = { deposits: "0", weights: "0", end: 3 * DAY } as EventResponse;
  const refusal = { code: "no_price", message: "", value: "", limit: "" };
  const { outcome } = preview(deposit(network, terms, event, undefined, 0), ONE, { refusal });
  expect(outcome?.warning?.text).toContain("A launch would be rejected right now.");
  expect(outcome?.calls(0)).toHaveLength(1);
});

test("a launch without surplus says what is missing", () => {
  const event = { deposits: "0", weights: "0", end: 3 * DAY } as EventResponse;
  const message = "the treasury has no surplus to open the XMS pool with";
  const refusal = { code: "launch_terms", message, value: "0", limit: "" };
  const { outcome } = preview(deposit(network, terms, event, undefined, 0), ONE, { refusal });
  expect(outcome?.warning?.text).toContain(message.slice(1));
});

const sale = {
  asset: usdc.id,
  decimals: 6,
  start: 0,
  duration: DAY,
  supply: "15772948000000",
  price: "0.045",
  account_cap: "5000000000",
  release: 180 * DAY,
};

test("a sale sells at its price, with a bonus from what is left", () => {
  expect(saleOutcome(sale, 668_247_570_000n)).toMatchObject({
    sold: 14_849_946_000_000n,
    bonus: 461_501_000_000n,
  });
  expect(saleOutcome(sale, 0n)).toEqual({ accepted: 0n, sold: 0n, bonus: 0n });
  expect(saleShare(sale, 5_000n * ONE, 668_247_570_000n)).toEqual({ xms: 114_564_180_158n, refund: 0n });
  expect(saleShare(sale, 5_000n * ONE, 1_000_000n * ONE)).toEqual({
    xms: 78_864_740_000n,
    refund: 1_451_086_700n,
  });
});

test("payments above the limit of an address are refused before signing", () => {
  const had = { amount: "4000000000" } as DepositResponse;
  const event = { deposits: "4000000000" };
  expect(preview(buy(network, sale, had), 1_000n * ONE + 1n, event).refusal?.code).toBe("account_cap");
  const { outcome } = preview(buy(network, sale, had), 1_000n * ONE, event);
  expect(outcome?.facts[0]).toEqual({ name: "If it ended now", value: "122,222.22 XMS" });
  expect(outcome?.calls(0)).toMatchObject([{ contract: "mars1sale", msg: { buy: {} } }]);
});
