// The pages of fixed income, membership and payments, with answers as the contracts give them.

import { expect, test } from "vitest";

import OldDebt from "../features/move/old-debt";
import { network } from "../test/network";
import { inspection, oracleOf } from "../test/oracle";
import { textOf } from "../test/render";
import Membership from "./membership";
import Notes from "./notes";
import Pay from "./pay";

const DAY = 86_400;
const NOW = 20_000 * DAY;
const YOU = "mars1you";
const sats = network.asset("BTC").id;
const levels = [
  { factor: 8_500, line: 9_000 },
  { factor: 7_000, line: 8_000 },
  { factor: 6_500, line: 7_500 },
];
const date = (days: number, rate: number) => ({
  debt: "1200000000",
  ...{ date: NOW + days * DAY, lend_rate: `${rate - 30}`, borrow_rate: `${rate + 30}`, rate: `${rate}` },
  ...{
    units: "100000000",
    issued: "1200000000",
    lost: "0",
    paid: "0",
    payout: "10000",
    terms: {
      levels,
      grace: DAY,
      bonus: 500,
      least: 250,
      floor: 200,
      slope: 1_500,
      fee: 500,
      min_debt: "1000000",
    },
    cash: "70000000",
    room: "60000000",
    notes: "30000000",
  },
});

const income = {
  dates: { dates: [date(30, 580), date(90, 800)], can_open: [] },
  collateral: { collateral: [{ asset: sats, level: "gold", open: true, cap: "80000000", debt: "30000000" }] },
  pauses: { pauses: [] },
  account: { notes: "1015000000", units: "0", received: "0" },
  loan: {
    asset: sats,
    borrower: YOU,
    due: "1200000000",
    loan: { collateral: "5000000", debt: "1200000000" },
  },
};
const oracle = oracleOf({ BTC: inspection("60000"), USDC: inspection("1") });

test("every maturity shows its rate, and every position what happens next", () => {
  const answers = { "fixed-income": income, oracle };
  const text = textOf(<Notes />, { answers, now: NOW, address: YOU });
  expect(text).toContain(
    "in 30 days Borrow APR from 6.13 % 49 USDM available Lend APR up to 5.52 % 29 USDM available",
  );
  expect(text).toMatch(/Health 2\.00.*Extend.*Borrow APR/);
  expect(text).toContain("You get 1,015.00 USDM");
  expect(text).toContain("BTC liquidation price $30,000.00 Price of BTC $60,000.00");
  expect(textOf(<Notes />, { answers, now: NOW, path: "/notes?way=provide" })).toContain(
    "Provider APR up to 1.65 %",
  );
});

test("after the maturity, a lender sees what was collected, what can be, and what is still to come", () => {
  const shown = (paid: number, debt: number, received: number) => {
    const dates = {
      dates: [{ ...date(-2, 580), paid: `${paid}000000`, debt: `${debt}000000` }],
      can_open: [],
    };
    const account = { notes: "600000000", units: "0", received: `${received}000000` };
    return textOf(<Notes />, {
      answers: { "fixed-income": { ...income, dates, account } },
      now: NOW,
      address: YOU,
    });
  };
  expect(shown(400, 800, 50)).toMatch(
    /collected 50\.00 USDM.* 400\.00 USDM will follow.*Collect 150\.00 USDM/,
  );
  expect(shown(1200, 0, 600)).toContain("No USDM is left to collect.");
  // The rest was foreclosed, and is paid in collateral.
  expect(shown(400, 0, 200)).toContain("No USDM is left to collect.");
});

test("a lender is not promised what the collateral no longer covers", () => {
  const loans = [{ asset: sats, loan: { collateral: "1025000", debt: "1200000000" } }];
  const shown = (days: number) => {
    const dates = { dates: [date(days, 580)], can_open: [] };
    const changed = { ...income, dates, loans: { loans }, reserve: { reserve: "0", lost: "0" } };
    return textOf(<Notes />, { answers: { "fixed-income": changed, oracle }, now: NOW, address: YOU });
  };
  expect(shown(30)).toMatch(/You get 507\.50 USDM[^$]*Insolvent loans of this maturity owe 600\.00 USDM/);
  expect(shown(-2)).toContain("507.50 USDM will follow");
});

test("a new wallet warns of the loans that stayed in the old one", () => {
  const shown = (loan: object) => {
    const answers = { "fixed-income": { ...income, loan }, oracle: oracleOf({ BTC: inspection("31000") }) };
    return textOf(<OldDebt address={YOU} href="/move" />, { answers, now: NOW, address: "mars1new" });
  };
  expect(shown(income.loan)).toMatch(/still owes 2,400.00 USDM.*liquidated if BTC falls/);
  expect(shown(new Error("out of gas"))).toContain("could not be checked");
  expect(shown(new Error("not_found"))).toBe("");
});

test("the form to borrow starts with collateral that the account has, and says when none has a price", () => {
  const [btc] = income.collateral.collateral;
  const collateral = { collateral: [{ ...btc, asset: network.asset("USDC").id }, btc] };
  const page = (oracle: Record<string, unknown>) => {
    const answers = { "fixed-income": { ...income, collateral }, oracle, bank: { sats: 1n } };
    return textOf(<Notes />, { answers, now: NOW, address: YOU });
  };
  expect(/You lock.*?(BTC|USDC)/.exec(page(oracle))?.[1]).toBe("BTC");
  expect(page(oracleOf({ BTC: {}, USDC: {} }))).toContain("until the collateral has a price");
});

test("a closed market stays listed, with the reason", () => {
  const closed = { code: "paused", message: "", value: "trade", limit: "owner" };
  const dates = { dates: [{ ...date(30, 580), closed }], can_open: [] };
  expect(textOf(<Notes />, { answers: { "fixed-income": { ...income, dates } }, now: NOW })).toMatch(
    /Closed .*paused.* Loans can still be repaid/,
  );
});

test.each(["lend", "provide"])("the form to %s warns of insolvent loans", (way) => {
  const page = (median: string) => {
    const oracle = oracleOf({ BTC: inspection(median) });
    const [loans, reserve] = [{ loans: [income.loan] }, { reserve: "0", lost: "0" }];
    const answers = { "fixed-income": { ...income, loans, reserve }, oracle };
    return textOf(<Notes />, { answers, now: NOW, path: `/notes?way=${way}` });
  };
  expect(page("20000")).toContain("owe 224.40 USDM more than their collateral would fetch");
  // Collateral that is worth exactly the debt leaves nothing for the liquidator's bonus of 2.5%.
  expect(page("24000")).toContain("owe 29.27 USDM more");
  expect(page("24600")).not.toContain("Insolvent");
});

/** A lender's page with two late loans against BTC. */
function lateLoans(simulate_foreclose: object): string {
  const late = {
    ...income,
    dates: { dates: [date(-40, 580)], can_open: [] },
    loans: { loans: [income.loan, { ...income.loan, borrower: "mars1ada" }] },
    simulate_foreclose,
  };
  return textOf(<Notes />, {
    answers: { "fixed-income": late },
    now: NOW,
    address: YOU,
  });
}

test("a lender is offered the foreclosures that the contract allows", () => {
  const receipt = { taken: "2000000", written_off: "0" };
  expect(lateLoans({ receipt })).toContain("Foreclose on 0.02 BTC");
  expect(lateLoans({ refusal: { code: "too_early" } })).not.toMatch(/Foreclos(e|ure) on/);
});

test.each([
  ["a collateral asset is paused in the treasury", "owner", "The MarsDAO can unpause it."],
  ["the price is paused", `${NOW + DAY}`, "It unpauses by itself on"],
])("a lender reads once why foreclosure waits: %s", (message, limit, advice) => {
  const text = lateLoans({ refusal: { code: "paused", message, value: "BTC", limit } });
  expect(text).not.toContain("Foreclose on");
  expect(text.match(/Foreclosure on BTC must wait/g)).toHaveLength(1);
  expect(text).toContain(`so its value is uncertain. ${advice}`);
});

test("borrowers are told that a trading pause stops the late bonus", () => {
  expect(
    textOf(<Notes />, { answers: { "fixed-income": income }, now: NOW, path: "/notes?way=borrow" }),
  ).toContain("a day. It is zero while trading in notes is paused");
});

test("lenders are told in advance that paused collateral delays foreclosure, but not on older contracts", () => {
  const rules = (older: string[]) =>
    textOf(<Notes />, {
      answers: { "fixed-income": income },
      loads: { "older contracts": older },
      now: NOW,
      path: "/notes?way=lend",
    });
  expect(rules([])).toContain("collateral here. You must wait while that collateral");
  expect(rules(["fixed-income"])).not.toContain("you can foreclose");
});

test("without any date, the first provider is invited", () => {
  const answers = { "fixed-income": { ...income, dates: { dates: [], can_open: [NOW + DAY] } } };
  expect(textOf(<Notes />, { answers, now: NOW })).toContain("Nobody has provided USDM yet.");
});

test("membership shows what is worn, and what one can get", () => {
  const details = { class: "captain", name: "Captain", text: "", art: "<svg/>", supply: 100, end: NOW + DAY };
  const drop = {
    drop: 1,
    details: { ...details, price: { usdm: "250000000" }, open: { limit: 1, start: 0 } },
    minted: 20,
  };
  const membership = {
    worn: { tokens: [], boost: 1_300, behind: false },
    drops_without_art: { drops: [drop] },
    simulate_mint: { refusal: { code: "drop_limit", message: "", value: "", limit: "" } },
  };
  const text = textOf(<Membership />, { answers: { membership }, now: NOW, address: YOU });
  expect(text).toMatch(/Your membership boost is 13\s%/);
  expect(text).toContain("250 USDM · 80 left");
  expect(text).toContain("You have reached the limit per account.");
});

test("a drop and an unworn token say what they add, by the contract's current boosts", () => {
  const details = {
    class: "item",
    name: "Towel",
    text: "",
    supply: 9,
    end: NOW + DAY,
    open: { limit: 1, start: 0 },
  };
  const drop = { drop: 1, minted: 0, details: { ...details, price: { usdm: "5000000" } } };
  const membership = {
    config: { boosts: { boarding_pass: 300, captain: 1_000, item: 150 } },
    worn: { tokens: [{ token_id: "1", class: "item", boost: 100 }], boost: 100, behind: false },
    tokens: { tokens: ["2"] },
    drops_without_art: { drops: [drop] },
  };
  const members = [{ id: "2", name: "Speaker #1", kind: "Item", level: 3 }];
  const text = textOf(<Membership />, {
    answers: { membership },
    loads: { members },
    now: NOW,
    address: YOU,
  });
  expect(text).toMatch(/Speaker #1 .* earn 4.5 % more rewards. It replaces the one that you wear/);
  expect(text).toMatch(/Towel .* earn 1.5 % more rewards. Buy/);
});

test("a drop says whether it is given, and that a new token misses a funded reward", () => {
  const shown = (terms: object, reward?: object) => {
    const details = { class: "item", name: "Towel", text: "", supply: 100, end: NOW + DAY, ...terms };
    const membership = { drops_without_art: { drops: [{ drop: 1, details, minted: 20, reward }] } };
    return textOf(<Membership />, { answers: { membership }, now: NOW });
  };
  expect(shown({})).toMatch(/Given by the MarsDAO · 80 left .* has not yet decided who can get it/);
  expect(shown({ list: { root: "00", start: 0 } })).toContain("Only for accounts on the allowlist.");

  const sale = { open: { limit: 1, start: 0 } };
  const reward = { each: "5000000", until: NOW };
  expect(shown(sale, reward)).toMatch(
    /Free .* can collect 5 XMS each .* A new token does not get this reward/,
  );
  expect(shown(sale, { ...reward, until: NOW - 1 })).toContain("The reward of 5 XMS has ended.");
  expect(shown({ ...sale, supply: 20 }, reward)).not.toContain("A new token");
});

const link = (id: string) =>
  `#pay=1&n=mars-test-1&c=mars1payments&m=1&i=${id}&u=12500000&x=${NOW + 600}&s=${"A".repeat(86)}`;
const shop = { merchant: { merchant: 1, details: { name: "Mars Cafe", payout: "mars1cafe" } } };

test("a payment link shows shop, amount and time left, and that it was paid", () => {
  const open = { ...shop, invoice: { payment: null }, simulate_pay: { receipt: {} } };
  const scene = { now: NOW, address: YOU, hash: link("A-1"), loads: { settlement: true } };
  const text = textOf(<Pay />, { answers: { payments: open }, ...scene });
  expect(text).toContain("Mars Cafe (shop 1) asks for 12.50 USDM Invoice A-1 Valid for 10 minutes");
  expect(text).toContain("The money goes to mars1cafe");
  const payment = { time: NOW, payer: YOU, usdm: "12500000", asset: sats, amount: "21000", refunded: "0" };
  const paid = textOf(<Pay />, { answers: { payments: { ...shop, invoice: { payment } } }, ...scene });
  expect(paid).toMatch(/Mars Cafe \(shop 1\) Paid 12\.50 USDM .* by you, with 0\.00021 BTC/);
});

test("a payment of another amount does not count as the one that the link asks for", () => {
  const payment = { time: NOW, payer: YOU, usdm: "10000", asset: sats, amount: "17", refunded: "0" };
  const answers = { payments: { ...shop, invoice: { payment } } };
  const text = textOf(<Pay />, {
    answers,
    now: NOW,
    address: YOU,
    hash: link("A-1"),
    loads: { settlement: false },
  });
  expect(text).toContain("Mars Cafe (shop 1) was paid 0.01 USDM");
  expect(text).toContain("The amount of this link, 12.50 USDM, was not paid.");
  expect(text).not.toMatch(/Paid \d/);
});

test("a payment of the same id and amount is no receipt unless it is verified", () => {
  const payment = { time: NOW, payer: YOU, usdm: "12500000", asset: sats, amount: "17", refunded: "0" };
  const scene = { answers: { payments: { ...shop, invoice: { payment } } }, now: NOW, hash: link("A-1") };
  const refuted = textOf(<Pay />, { ...scene, loads: { settlement: false } });
  expect(refuted).toContain("Not paid. Another invoice with the same ID was paid instead");
  for (const text of [refuted, textOf(<Pay />, scene)]) expect(text).not.toMatch(/Paid|was paid 12|You pay/);
});

test("a link for another network is not paid", () => {
  const hash = link("A-1").replace("mars-test-1", "mars-1");
  expect(textOf(<Pay />, { answers: {}, now: NOW, hash })).toContain("This payment is for another network");
});

test("a link may end in white space", () => {
  const answers = { payments: { ...shop, invoice: { payment: null } } };
  for (const end of [" \n", "%20"])
    expect(textOf(<Pay />, { answers, now: NOW, hash: link("A-1") + end })).toContain("asks for");
});

test("nobody pays a shop whose payout address would lose the money", () => {
  const page = (payout: string) => {
    const payments = {
      merchant: { merchant: 1, details: { name: "A", payout } },
      invoice: { payment: null },
    };
    return textOf(<Pay />, { answers: { payments }, now: NOW, address: YOU, hash: link("A-1") });
  };
  expect(page("mars1staking")).toContain("is lost");
  expect(page("mars1staking")).not.toContain("You pay");
  expect(page("mars1governance")).toContain("You pay");
});

test.each([
  ["12500000", "Refunded"],
  ["12490000", "Partly refunded"],
])("after a refund of %s uusdm, the page leads with %s", (refunded, lead) => {
  const payment = { time: NOW, payer: YOU, usdm: "12500000", asset: sats, amount: "1", refunded };
  const answers = { payments: { ...shop, invoice: { payment } } };
  const text = textOf(<Pay />, { answers, now: NOW, hash: link("A-1"), loads: { settlement: true } });
  expect(text).toContain(`(shop 1) ${lead} 12.50 USDM`);
});
