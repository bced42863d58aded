// The messages of lenders and borrowers, given what the contract answers to its simulation.

import { type Call, type Querier, type Query, USDM_PRICE } from "mars-sdk";
import type { DateResponse, LoanResponse } from "mars-sdk/schema/fixed-income";
import { decodeMessage } from "mars-sdk/wire";
import { expect, test } from "vitest";

import { min } from "../money/amount";
import { answered, network } from "../test/network";
import { connectToContracts } from "../test/node";
import type { Exchange, Input, Preview } from "./exchange";
import { addCollateral, borrow, extend, repay, rollWarning, takeCollateral } from "./loan";
import { type Collateral, priceAlert, priceFact } from "./loan-health";
import { maximumOf } from "./maximum";
import { lend, provideTerm } from "./notes";
import { choosePreview } from "./preview";

const ONE = 1_000_000n;
const AMPLE = 1_000_000n * ONE;
const DATE = 1_800_000_000;
const [usdm, btc] = [network.asset("USDM"), network.asset("BTC")];
const NOW = DATE - 90 * 86_400;
const market = {
  date: DATE,
  lend_rate: "800",
  units: "1000000",
  issued: "1080000000",
  lost: "0",
  cash: "1620000000",
  notes: "1080000000",
  terms: { floor: 200, slope: 1_500, fee: 500, late: 10, min_debt: "100000000" },
} as DateResponse;
const price = 60_000n * 10n ** 18n;
const gold: Collateral = {
  asset: btc,
  terms: { factor: 7_000, line: 8_000 },
  prices: new Map([[btc.key, { ...USDM_PRICE, usd: price, low: price, decimals: 8 }]]),
};

const owing = (debt: string, due = debt, late_after = DATE + 86_400) =>
  ({ asset: btc.id, borrower: "mars1me", loan: { debt }, due, late_after }) as LoanResponse;

function outcome(exchange: Exchange, typed: Partial<Input>, receipt: unknown) {
  const input: Input = { side: "pay", amount: 0n, pay: usdm, get: usdm, tolerance: 50n, ...typed };
  const [query] = exchange.previews(input);
  if (query === undefined) throw new Error("there is no preview");
  const { outcome } = answered(query, { receipt }) as Preview;
  if (outcome === undefined) throw new Error("there is no outcome");
  const calls = outcome.calls as (deadline: number) => Call[];
  return { ...outcome, calls, asked: query.shownAs.message as Record<string, unknown> };
}
const hookOf = ({ msg }: { msg: object } = { msg: {} }) => {
  const { send } = msg as { send: { amount: string; msg: string } };
  return { amount: send.amount, msg: decodeMessage(send.msg) };
};

test("a lender accepts a hundredth less interest", () => {
  const receipt = { notes: "1019000000", cost: "1000000000", fee: "0", yearly: "770" };
  const { calls } = outcome(lend(network, market, NOW), { amount: 1_000n * ONE }, receipt);
  expect(hookOf(calls(5)[0])).toEqual({
    amount: "1000000000",
    msg: { lend: { date: DATE, notes: "1018810000", deadline: 5 } },
  });
});

test("collateral and loan determine each other", () => {
  const exchange = borrow(network, [gold], {
    date: DATE,
    rate: "800",
    now: NOW,
    borrower: "mars1me",
    share: 5_000n,
    minimum: "100000000",
  });
  const receipt = {
    notes: "1020000000",
    usdm: "1000000000",
    fee: "0",
    yearly: "800",
    loan: { collateral: "4761905", debt: "1020000000" },
  };
  const wanted = outcome(exchange, { side: "get", amount: 1_000n * ONE, pay: btc }, receipt);
  expect(wanted.pays[0]?.amount).toBe(4_761_905n);
  expect(wanted.facts.slice(2).map(({ value }) => value)).toEqual(["2.24", "$26,774.99", "$60,000.00"]);
  const [call] = wanted.calls(5);
  expect(call?.funds).toEqual([{ denom: "sats", amount: "4761905" }]);
  expect(call?.msg).toMatchObject({ borrow: { notes: "1020000000", min_out: "999800000", asset: btc.id } });
  const locked = outcome(exchange, { side: "pay", amount: 10_000_000n, pay: btc }, receipt);
  expect(locked.asked).toMatchObject({ simulate_borrow: { size: { usdm: "2100000000" } } });
});

test("a withdrawal that leaves a loan near liquidation warns", () => {
  const exchange = takeCollateral(network, gold, { date: DATE, borrower: "mars1me" });
  const leaving = (collateral: string) =>
    outcome(exchange, { amount: 1n }, { collateral, debt: "4800000000" }).warning;
  expect(leaving("11400000")?.text).toMatch(/liquidated if BTC falls by 12\.28\s%/);
  expect(leaving("12500000")).toBeUndefined();
});

test("extending shows the whole loan at the new maturity, and signs for the part that moves", () => {
  const owed = { asset: btc.id, due: "1000000000", loan: { debt: "1000000000" } } as LoanResponse;
  const query = extend(network, gold, owed, { ...market, date: NOW }, { ...market, borrow_rate: "800" }, NOW);
  const receipt = {
    notes: "1020000000",
    usdm: "1000000000",
    loan: { collateral: "10000000", debt: "2399800000" },
  };
  const { facts, calls } = answered(query, { receipt }).outcome ?? expect.unreachable();
  expect(facts.slice(0, 4).map(({ value }) => value)).toEqual([
    "2,400.00 USDM",
    "20.20 USDM",
    "20.20 USDM, 8.19\u00a0% a year",
    "2.00",
  ]);
  expect(calls(5)).toMatchObject([{ msg: { roll: { from: NOW, to: DATE, notes: "1020200000" } } }]);
});

test("whoever repays everything risks a hundredth of the saved interest, and gets the collateral back", () => {
  const loan = owing("1200000000");
  const all = { notes: "1200000000", cost: "1178000000", loan: { collateral: "5", debt: "0" } };
  const whole = outcome(repay(network, gold, loan, market, NOW + 0.1, AMPLE), { amount: 2_000n * ONE }, all);
  expect(whole.label).toBe("Repay all for 1,178.00 USDM");
  expect(hookOf(whole.calls(5)[0])).toMatchObject({
    amount: "1178220000",
    msg: { repay: { notes: "1200000000" } },
  });
  expect(whole.calls(5)[1]?.msg).toEqual({ take: { date: DATE, asset: btc.id, amount: "5" } });
  const some = { notes: "102000000", cost: "100000000", loan: { collateral: "5", debt: "1098000000" } };
  const part = outcome(repay(network, gold, loan, market, NOW, AMPLE), { amount: 100n * ONE }, some);
  expect(hookOf(part.calls(5)[0])).toMatchObject({
    amount: "100000000",
    msg: { repay: { notes: "101980000" } },
  });
});

test("early repayment only warns of its price impact, and sends only an hour's interest more than it costs", () => {
  const loan = owing("1100000000");
  const exchange = repay(network, gold, loan, { ...market, lend_rate: "1000" }, DATE - 365 * 86_400, AMPLE);
  const at = (cost: bigint) =>
    outcome(
      exchange,
      { amount: cost * ONE },
      { notes: "1100000000", cost: `${cost * ONE}`, loan: { collateral: "0", debt: "0" } },
    );
  expect([995n, 1_010n, 1_050n].map((cost) => at(cost).warning?.severe)).toEqual([undefined, false, false]);
  expect(hookOf(at(995n).calls(5)[0]).amount).toBe("995011987");
});

test("a late repayment shows the late fee on what it retires and on what is left", () => {
  const exchange = repay(network, gold, owing("3000000000", "3030000001"), market, DATE + 11 * 86_400, AMPLE);
  const receipt = { notes: "990099009", cost: "1000000000", loan: { collateral: "5", debt: "2009900991" } };
  const { facts, pays } = outcome(exchange, { amount: 1_000n * ONE }, receipt);
  expect(facts.slice(0, 3).map(({ value }) => value)).toEqual([
    "990.057754 USDM",
    "9.900578 USDM",
    "2,030.05 USDM",
  ]);
  expect(pays[0]?.amount).toBe(999_958_332n);
  expect(exchange.most).toBe(3_030_010_000n);
});

/** A loan of 30,000 USDM that is late by `days`, whose fees grow by 1.25 USDM an hour. */
function lateLoan(held: bigint, days = 3) {
  const [debt, due] = [30_000n * ONE, 30_000n * ONE + BigInt(Math.round(Math.max(days, 0) * 30_000_000))];
  const exchange = repay(network, gold, owing(`${debt}`, `${due}`), market, DATE + (1 + days) * 86_400, held);
  const simulate = (size: { usdm?: string }) => {
    const cost = min(BigInt(size.usdm ?? due), due);
    const notes = (cost * debt) / due;
    if (notes < debt && debt - notes < 100n * ONE) return { refusal: { code: "too_small" } };
    return {
      receipt: { notes: `${notes}`, cost: `${cost}`, loan: { collateral: "0", debt: `${debt - notes}` } },
    };
  };
  const answer = <T>(query: Query<T>): T => {
    const { simulate_repay } = query.shownAs.message as { simulate_repay?: { size: object } };
    if (simulate_repay) return answered(query, simulate(simulate_repay.size));
    return (query.key.startsWith("coins ") ? new Map() : query.key.startsWith("/") ? 0n : held) as T;
  };
  return { exchange, answer, ...answer(exchange.payoff) };
}

test.each([
  [40_000_000_000n, "Repay all for 30,090.00 USDM", "30091250001"],
  [30_090_440_000n, "Repay all for 30,090.00 USDM", "30090440000"],
  [30_089_440_000n, "Repay 29,980.00 USDM", "29980000000"],
])("with %i uusdm, Max of a late loan is: %s", async (held, label, sent) => {
  const { exchange, answer } = lateLoan(held);
  const chain = { query: async (query) => answer(query) } as Querier;
  const input: Input = { side: "pay", amount: 0n, pay: usdm, get: usdm, tolerance: 0n };
  const { amount } = await maximumOf(
    { chain, network, address: "mars1me", affords: async () => true },
    exchange,
    input,
  );
  const { outcome } = choosePreview(exchange.previews({ ...input, amount }).map(answer));
  expect([outcome?.label, hookOf(outcome?.calls(5)[0] as Call).amount]).toEqual([label, sent]);
});

test("what a late borrower lacks is still enough an hour later", () => {
  const held = 29_000n * ONE;
  const { lacks = 0n } = lateLoan(held);
  expect(lacks).toBe(1_092_500_002n);
  expect(lateLoan(held + lacks, 3 + 1 / 24).start).toBe(30_091_250_000n);
  // In the last hour of the grace period, the debt itself is enough.
  expect(lateLoan(30_000n * ONE, -0.01).lacks).toBeUndefined();
});

test("before maturity, the opening amount and the shortfall follow the cost, not the face value", () => {
  const payoff = (spendable: bigint) =>
    answered(repay(network, gold, owing("20400000000"), market, NOW, spendable).payoff, {
      receipt: { cost: "20040000000" },
    });
  expect([20_100n, 20_041n, 20_000n].map((each) => payoff(each * ONE))).toEqual([
    { start: 20_043_600_000n },
    { start: 20_041_000_000n },
    { lacks: 47_200_000n },
  ]);
});

test("a lender is warned when the amount lowers the rate", () => {
  const warning = (notes: string) =>
    outcome(lend(network, market, NOW), { amount: 1_000n * ONE }, { notes, cost: "1000000000" }).warning;
  expect(warning("1019000000")).toBeUndefined();
  expect(warning("1012300000")?.text).toMatch(/from 8\.16\s% to 4\.98\s%/);
});

test("a lender's interest leaves out the bad debt so far", () => {
  const exchange = lend(network, { ...market, lost: "1080000" }, NOW);
  const { facts } = outcome(exchange, { amount: 980n * ONE }, { notes: "1000000000", cost: "980000000" });
  expect(facts.slice(0, 2).map(({ value }) => value)).toEqual([
    "998.80 USDM",
    "18.99 USDM, 7.86\u00a0% a year",
  ]);
});

test("a provider's rate is the interest on the notes that the deposit buys", () => {
  const exchange = provideTerm(network, market, { address: "mars1me", held: 0n }, NOW);
  const receipt = {
    notes: "400000000",
    bought: "400000000",
    cost: "393000000",
    usdm: "607000000",
    units: "1",
  };
  // 7 on 1,000 in 90 days.
  expect(outcome(exchange, { amount: 1_000n * ONE }, receipt).facts).toContainEqual({
    name: "Variable rate",
    value: "About 2.83\u00a0% a year now, plus fees",
  });
});

test("a borrower is warned when the amount raises the rate, also when moving a loan", () => {
  const exchange = borrow(network, [gold], {
    date: DATE,
    rate: "800",
    now: NOW,
    borrower: "mars1me",
    share: 5_000n,
    minimum: "100000000",
  });
  const loan = { collateral: "4761905", debt: "1000000000" };
  const old = { loan, due: loan.debt } as LoanResponse;
  const severity = (notes: string, yearly: string) => {
    const receipt = { notes, yearly, loan, usdm: loan.debt, cost: loan.debt, left: "0" };
    return [
      outcome(exchange, { side: "get", amount: 1_000n * ONE, pay: btc }, receipt).warning?.severe,
      rollWarning(old, { ...market, date: NOW }, { ...market, borrow_rate: "800" }, receipt, NOW)?.severe,
    ];
  };
  expect(severity("1020000000", "811")).toEqual([undefined, undefined]);
  expect(severity("1025000000", "1014")).toEqual([false, false]);
  expect(severity("1080000000", "3244")).toEqual([true, true]);
});

test("health and liquidation price are shown before and after", () => {
  const exchange = addCollateral(network, gold, { date: DATE, borrower: "mars1me" });
  const { facts } = outcome(
    exchange,
    { amount: 5_000_000n },
    { loan: { collateral: "10000000", debt: "1200000000" } },
  );
  expect(facts.slice(0, 2).map(({ value }) => value)).toEqual(["2.00 → 4.00", "$30,000.00 → $15,000.00"]);
});

test("repaying early in a closed market warns of the lost interest, and needs no confirmation", () => {
  const closed = { ...market, closed: { code: "no_price" } } as DateResponse;
  const exchange = repay(network, gold, owing("1080000000"), closed, DATE - 365 * 86_400, AMPLE);
  const receipt = { notes: "1080000000", cost: "1080000000", loan: { collateral: "0", debt: "0" } };
  expect(outcome(exchange, { amount: 1_080n * ONE }, receipt).warning).toEqual({
    text: expect.stringContaining("51.30 USDM"),
    severe: false,
  });
});

test("providing takes no more notes than it shows", () => {
  const { facts, calls } = outcome(
    provideTerm(network, market, { address: "mars1me", held: 90_000n * ONE }, NOW),
    { amount: ONE },
    { notes: "900000000", bought: "0", cost: "0", usdm: "1000000", units: "1" },
  );
  expect(facts[0]?.value).toBe("At most 909");
  expect(calls(5).map(hookOf)).toMatchObject([{ msg: { provide_up_to: { max_notes: "909000000" } } }]);
});

test.each([
  // The margin is a hundredth of the notes, or else of the USDM that is left for the pool.
  [40n, 0n, "404000000", "596000000"],
  [95n, 0n, "950500000", "49500000"],
  [95n, 1_000n, "901000000", "99000000"],
])(
  "providing to a pool that is %i%% lent out signs what its margin leaves",
  async (lent, own, buy, units) => {
    const held = own * ONE;
    // A pool that is too large to move, and pays no interest.
    const simulate_provide = (asked: { usdm: string; buy: string | null }) => {
      const amount = BigInt(asked.usdm);
      const bought = BigInt(asked.buy ?? (lent * amount - held * (100n - lent)) / 100n);
      const usdm = amount - bought;
      const receipt = { bought, cost: bought, usdm, notes: (lent * usdm) / (100n - lent), units: usdm };
      return { receipt: Object.fromEntries(Object.entries(receipt).map(([key, n]) => [key, String(n)])) };
    };
    const exchange = provideTerm(network, market, { address: "mars1me", held }, NOW);
    const chain = connectToContracts({ simulate_provide });
    const [shown] = await Promise.all(
      exchange.previews({ amount: 1_000n * ONE } as Input).map((each) => chain.query(each)),
    );
    const calls = shown?.outcome?.calls(5) as Call[];
    expect(hookOf(calls[0]).msg).toMatchObject({
      provide_up_to: { buy, min_units: String((BigInt(units) * 98n) / 100n), max_notes: String(held) },
    });
    expect(shown?.outcome?.quoted).toEqual([BigInt(units), held]);
  },
);

test("providing warns if it buys notes above the market's price", () => {
  const exchange = provideTerm(network, market, { address: "mars1me", held: 0n }, NOW);
  const warning = (cost: string) =>
    outcome(
      exchange,
      { amount: 2_000n * ONE },
      { notes: "1000000000", bought: "1000000000", cost, usdm: "1000000000", units: "1" },
    ).warning;
  // At 8% a year, 1,000 notes are worth 980.27 USDM 90 days before maturity.
  expect(warning("982000000")).toBeUndefined();
  expect(warning("1000000000")?.losses).toEqual({ impact: 197n });
});

test("a paused fixed price of collateral is called an assumption", () => {
  const asset = network.asset("USDC");
  const paused = { ...USDM_PRICE, fixed: true, stale: true, status: "paused" as const };
  const collateral = { ...gold, asset, prices: new Map([[asset.key, paused]]) };
  expect(priceFact(collateral).name).toBe("Assumed price of USDC");
  expect(priceAlert(collateral, { collateral: "200", debt: "100" })?.text).toMatch(
    /^The assumed price of USDC is paused/,
  );
});
