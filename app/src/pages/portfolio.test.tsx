import type { AssetId } from "mars-sdk";
import { expect, test } from "vitest";
import { network } from "../test/network";
import { type Answers, textOf } from "../test/render";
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
        cash: "0",
        notes: "0",
        payout: "10000",
        terms: { levels },
      },
    ],
  },
  collateral: { collateral: [{ asset: btc, level: "gold", open: true }] },
  account: { notes: "50000000", units: "0", received: "0" },
  loan: { asset: btc, loan: { collateral: "1000000", debt: "450000000" } },
};
const oracle = (prices: Record<string, string>) => ({
  prices: ({ assets }: { assets: AssetId[] }) => ({
    prices: assets
      .map((id) => prices[network.assetOf(id).symbol])
      .map((median) => ({ price: median && { median } })),
  }),
});
const answers: Answers = {
  oracle: oracle({ USDC: "0.8", XMS: "0.25", BTC: "60000" }),
  bank: { uusdc: 10_000_000n, umars: 5n },
  usdm: { balance: { balance: "100000000" } },
  xms: { balance: { balance: "0" } },
  lp: { balance: { balance: "1" } },
  swap: { pools: { pools: [pool] } },
  incentives: { staker: { stakes: [{ pool: 2, lp: "9", owed: "4000000" }] } },
  staking: { staker: { stake: "40000000", owed: "0", unbonding: [{ amount: "8000000", release: NOW }] } },
  vesting: { account: { claimable: "0", locked: "12000000" } },
  treasury: { claims: { claims: [{ id: 1, usdm: "20000000" }] } },
  genesis: { account: { amount: "0" } },
  sale: { account: { amount: "0" } },
  "fixed-income": income,
};
const shown = (changed: Answers = {}) =>
  textOf(<Portfolio />, { answers: { ...answers, ...changed }, now: NOW, address: "mars1you" });

test("the total counts every position at its price in dollars, less debts", () => {
  // Wallet 88, staking 12, liquidity 161, notes 40, collateral 600, debt -360, vesting 3, queue 16.
  expect(shown()).toContain("Your portfolio is worth $560.00");
  expect(shown()).toContain("-450 USDM -$360.00");
  expect(shown()).toContain("for lack of a current price: MARS.");
});

test("what can cost money comes first", () => {
  expect(shown()).toMatch(/BTC can be liquidated below \$56,250\.00.*loan is due.*ready to withdraw/);
});

test("there is no total while a debt is unknown or has no price", () => {
  const failing = (error: string) => shown({ "fixed-income": { ...income, loan: new Error(error) } });
  expect(failing("not_found: there is no such loan")).toContain("is worth $320.00");
  expect(failing("The node cannot be reached")).not.toContain("is worth");
  expect(shown({ oracle: oracle({ BTC: "60000" }) })).not.toContain("is worth");
});
