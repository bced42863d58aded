import { expect, test } from "vitest";
import { LeftBehind } from "../features/move/left-behind";
import { network } from "../test/network";
import { inspection, oracleOf } from "../test/oracle";
import { type Answers, textOf } from "../test/render";
import { ampleTreasury, treasury } from "../test/treasury";
import Portfolio from "./portfolio";

const NOW = 1_800_000_000;
const [usdm, usdc, btc] = ["USDM", "USDC", "BTC"].map((symbol) => network.asset(symbol).id);
const pool = {
  pool: 2,
  kind: { stable: {} },
  assets: [{ asset: usdm }, { asset: usdc }],
  prices: [{ low: "1" }],
  reserves: ["1000000000", "1000000000"],
  lp_token: "mars1lp",
  lp_supply: "100",
};
const levels = [{}, { factor: 7_000, line: 8_000 }];
const income = {
  dates: {
    dates: [
      {
        date: NOW + 86_400,
        units: "1",
        issued: "1",
        paid: "0",
        debt: "1",
        cash: "0",
        notes: "0",
        payout: "10000",
        terms: { levels },
      },
    ],
  },
  collateral: { collateral: [{ asset: btc, level: "gold", open: true }] },
  account: { notes: "50000000", units: "0", received: "0" },
  foreclosed: { foreclosed: [] },
  loan: {
    asset: btc,
    due: "450000000",
    late_after: NOW + 2 * 86_400,
    loan: { collateral: "1000000", debt: "450000000" },
  },
};
const oracle = (BTC: object) => oracleOf({ USDC: inspection("0.8"), XMS: inspection("0.25"), MARS: {}, BTC });
const answers: Answers = {
  oracle: oracle(inspection("60000")),
  bank: { uusdc: 10_000_000n, umars: 5n },
  usdm: { balance: { balance: "100000000" } },
  xms: { balance: { balance: "0" } },
  lp: { balance: { balance: "1" } },
  swap: { pools: { pools: [pool] } },
  incentives: { staker: { stakes: [{ pool: 2, lp: "9", owed: "4000000" }] } },
  staking: { staker: { stake: "40000000", owed: "0", unbonding: [{ amount: "8000000", release: NOW }] } },
  vesting: { account: { claimable: "0", locked: "12000000" } },
  treasury: { ...ampleTreasury, claims: { claims: [{ id: 1, usdm: "20000000" }] } },
  genesis: { account: { amount: "0" } },
  sale: { account: { amount: "0" } },
  "fixed-income": income,
};
const shown = (changed: Answers = {}, now = NOW) =>
  textOf(<Portfolio />, { answers: { ...answers, ...changed }, now, address: "mars1you" });

test("the total counts every position at its price in dollars, less debts", () => {
  // Wallet 108, staking 12, liquidity 181, notes 50, collateral 600, debt -450, vesting 3, queue 20.
  expect(shown({ bank: { uusdc: 10_000_000n } })).toContain("Your portfolio is worth $524.00");
  expect(shown()).toContain("-450 USDM -$450.00");
  expect(shown()).toMatch(/is worth at least \$524\.00.*unknown: MARS\./);
});

test("a debt does not shrink with the backing of USDM", () => {
  expect(shown({ treasury: { ...answers.treasury, ...treasury } })).toMatch(
    /Lending and loans \$190\.00.*50 USDM \$40\.00.*-450 USDM -\$450\.00/,
  );
});

test("foreclosed collateral counts until it is collected", () => {
  const foreclosed = { foreclosed: [{ asset: btc, amount: "2000000", claimable: "2000000" }] };
  expect(shown({ "fixed-income": { ...income, foreclosed } }, NOW + 40 * 86_400)).toMatch(
    /worth at least \$1,724\.00.*ready to collect.*Foreclosed collateral 0\.02 BTC \$1,200\.00/,
  );
});

test("so does a provider's share of it, before the provider has any notes", () => {
  const dates = [{ ...income.dates.dates[0], units: "4", issued: "300", notes: "200", debt: "0" }];
  const foreclosed = { foreclosed: [{ asset: btc, amount: "12000000", claimable: "0" }] };
  const account = { notes: "0", units: "1", received: "0" };
  const changed = { ...income, dates: { dates }, account, foreclosed };
  expect(shown({ "fixed-income": changed }, NOW + 40 * 86_400)).toContain("Foreclosed collateral 0.02 BTC");
});

test.each([
  ["0", "30 USDM"],
  ["150000000", "37.5 USDM"],
  ["400000000", "50 USDM"],
])("with a loss reserve of %s, notes count for %s after bad debt", (reserve, left) => {
  const debt = "1000000000";
  const dates = [{ ...income.dates.dates[0], issued: debt, debt, terms: { levels, least: 0 } }];
  const loans = [{ asset: btc, loan: { collateral: "1000000", debt } }];
  const changed = { ...income, dates: { dates }, loans: { loans }, reserve: { reserve, lost: "0" } };
  expect(shown({ "fixed-income": changed })).toMatch(
    new RegExp(`Insolvent loans of this maturity owe 400.00 USDM.*Lent until [^$]* ${left}`),
  );
});

test("it says so if there are pools that it does not check", () => {
  const withPools = (pools: number) => shown({ swap: { ...answers.swap, config: { pools } } });
  expect(withPools(1)).not.toContain("unknown tokens");
  expect(withPools(2)).toContain("unknown tokens may be missing");
});

test("what can cost money comes first", () => {
  expect(shown()).toMatch(/Health 1\.06.*liquidated if BTC falls by 6\.24 %.*loan is due.*ready to withdraw/);
});

test.each([
  ["current", inspection("45000")],
  ["held", { ...inspection("45000"), held: "up" }],
  ["late", inspection("45000", "no_price", 130)],
  ["paused", inspection("45000", "paused")],
])("a %s price below the liquidation price warns, and values the collateral", (_, price) => {
  expect(shown({ oracle: oracle(price) })).toMatch(
    /Health 0\.80 BTC [a-z ]+ below your liquidation price.*\$56,250\.00.*0\.01 BTC \$450\.00/,
  );
});

test.each([
  ["late", inspection("90000", "no_price", 130)],
  ["paused", inspection("90000", "paused")],
  ["missing", {}],
  ["failing", new Error("out of gas")],
])("a loan is never safe at a %s price", (_, price) => {
  expect(shown({ oracle: oracle(price) })).toMatch(/may be at risk.*BTC liquidation price \$56,250\.00/);
});

test("an overdue loan says so in place of its health, and its late fees count", () => {
  const late = { ...income, loan: { ...income.loan, due: "452000000" } };
  const text = shown({ "fixed-income": late, oracle: oracle(inspection("90000")) }, NOW + 4 * 86_400);
  expect(text).toMatch(/Overdue This loan was due.*whatever its health.*452\.00 USDM.*\$56,500\.00/);
  expect(text).not.toContain("Health 1");
});

test("there is no total while a debt is unknown, or its collateral has no price", () => {
  const failing = (error: string) => shown({ "fixed-income": { ...income, loan: new Error(error) } });
  expect(failing("not_found: there is no such loan")).toContain("is worth at least $374.00");
  expect(failing("The node cannot be reached")).toMatch(/^ Portfolio .*Your loans This could not be loaded/);
  expect(shown({ oracle: oracle({}) })).toMatch(/^ Portfolio .*Health unknown/);
});

test("a move to a new wallet names every position that stays, and those that it could not read", () => {
  const merchants = [
    { owner: "mars1you", payout: "mars1other", name: "Kiosk" },
    { owner: "mars1other", payout: "mars1you", name: "Cafe" },
    { owner: "mars1other", payout: "mars1other", name: "Bakery" },
  ].map((details, at) => ({ merchant: at + 1, details }));
  const more = { payments: { merchants: { merchants } }, membership: { tokens: { tokens: ["1", "2"] } } };
  const left = (changed: Answers = {}): string =>
    textOf(<LeftBehind address="mars1you" />, {
      answers: { ...answers, ...more, ...changed },
      now: NOW,
      address: "mars1you",
    });
  expect(left()).toMatch(
    /Staked: 40 XMS.*Pool 2.*Lent until.*-450 USDM.*Not released yet: 12 XMS.*Claim 1.*items: 2.*Shop 1 still belongs.*Shop 2 still pays/,
  );
  expect(left()).not.toMatch(/Bakery|could not be read|does not list/);
  expect(left({ bank: { "ibc/00": 1n } })).toContain("Coins that the app does not list");
  expect(left({ staking: { staker: new Error("down") } })).toContain("Staking This could not be read");
  expect(left({ payments: { merchants: { merchants: merchants.slice(2) } } })).toContain(
    "Shops This could not be read",
  );
});
