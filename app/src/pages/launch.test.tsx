// The pages of the launch, with answers as the contracts give them.

import { expect, test } from "vitest";

import { network } from "../test/network";
import { inspection } from "../test/oracle";
import { type Answers, textOf } from "../test/render";
import { ampleTreasury } from "../test/treasury";
import Airdrops from "./airdrops";
import Launch from "./launch";
import Pools from "./pools";
import Rewards from "./rewards";
import Sale from "./sale";
import Stake from "./stake";
import Vesting from "./vesting";

const DAY = 86_400;
const START = 20_000 * DAY;
const END = START + 3 * DAY;
const YOU = "mars1you";
const usdc = network.asset("USDC").id;

const event = {
  status: "open",
  funded: true,
  deposits: "4000000000000",
  weights: "4000000000000",
  end: END,
  launch_until: END + 10_800,
};
const terms = {
  asset: usdc,
  start: START,
  duration: 3 * DAY,
  cap: "100000000000000",
  minimum: "2000000000000",
  bonus: "50000000000000",
  mode: { existing_market: {} },
};
const all = { accepted: "4000000000000", wanted: "4000000000000", usdm: "4000000000000" };
const launch = (changes: object, more: Answers["genesis"] = {}): Answers => ({
  genesis: {
    config: { terms },
    event: { ...event, ...changes },
    account: { amount: "1000000000", weight: "1000000000", paid: [] },
    ...more,
  },
  treasury: { simulate_launch: { receipt: all } },
});

test("the launch counts down, and says what one gets and what happens if nobody launches", () => {
  const scene = { answers: launch({}), now: START + 10 * 3_600, address: YOU };
  const text = textOf(<Launch />, scene);
  expect(text).toContain("2 days, 14 hours left to deposit");
  expect(text).toContain("You deposit");
  expect(text).toContain("You would get 1,000.00 USDM");
  expect(text).toContain("Bonus over 360 days 12,500.00 XMS");
  expect(text).toContain("If nobody does, everyone gets their whole deposit back.");
});

test("before its start, the launch takes no deposits", () => {
  const text = textOf(<Launch />, { answers: launch({}), now: START - 60 });
  expect(text).toContain("Deposits open in 1 minute");
  expect(text).not.toContain("You deposit");
});

test("after the end, anyone can launch, or reads why not", () => {
  const now = END + 3_600;
  const ready = launch({}, { simulate_launch: { receipt: all } });
  expect(textOf(<Launch />, { answers: ready, now, address: YOU })).toContain("Launch with 4,000,000 USDM");
  const refusal = { code: "raise_short", message: "", value: "1000000", limit: "2000000000000" };
  const text = textOf(<Launch />, { answers: launch({}, { simulate_launch: { refusal } }), now });
  expect(text).toContain("2 hours left to launch");
  expect(text).toContain("would create 1.00 USDM, but needs 2,000,000.00 USDM");
});

test("after the launch, or without one, depositors claim what is theirs", () => {
  const scene = (changes: object, receipt: object) => ({
    answers: launch(changes, { simulate_claim: { receipt } }),
    now: END + DAY,
    address: YOU,
  });
  const launched = { ...all, at: END, bonus: "50000000000000" };
  const got = { usdm: "990000000", refund: "10000000", bonus: "2000000", vesting: "8000000" };
  const text = textOf(<Launch />, scene({ status: "closed", launched }, got));
  expect(text).toContain("Launched with 4,000,000 USDM");
  expect(text).toContain("990 USDM 10 USDC 2 XMS 8 XMS, released over time");
  const back = { usdm: "0", refund: "1000000000", bonus: "0", vesting: "0" };
  const expired = textOf(<Launch />, scene({ status: "expired" }, back));
  expect(expired).toContain("Nobody launched in time");
  expect(expired).toContain("Your claim 1,000 USDC Network fee … Claim");
});

test("the sale shows its price, what was sold, and that its limit is per address", () => {
  const terms = { asset: usdc, decimals: 6, start: START, duration: DAY, release: 180 * DAY };
  const config = { terms: { ...terms, supply: "1000000000000", price: "0.05", account_cap: "5000000000" } };
  const event = { status: "open", funded: true, deposits: "25000000000", end: START + DAY };
  const sale = { config, event, account: { amount: "1000000000" } };
  const text = textOf(<Sale />, { answers: { sale }, now: START, address: YOU });
  expect(text).toContain("1 XMS costs 0.05 USDC for everyone.");
  expect(text).toContain("Sold 500,000 XMS");
  expect(text).toContain("If it ended now 22,000.00 XMS");
  expect(text).toContain("This does not stop anyone from using several addresses.");

  const simulate_claim = { refusal: { code: "too_small", message: "" } };
  const closed = { ...sale, event: { ...event, status: "closed" }, simulate_claim };
  const claimed = textOf(<Sale />, { answers: { sale: closed }, now: START + DAY, address: YOU });
  expect(claimed).toContain("Your claim Nothing is left to claim.");
});

test("a sale whose coin is paused says why it waits, and can be cancelled three days after its end", () => {
  const terms = { asset: usdc, decimals: 6, start: START, duration: 3 * DAY, release: 180 * DAY };
  const exempt = { terms: { ...terms, supply: "1000000000000", price: "0.05", account_cap: "0" } };
  const page = (
    now: number,
    simulate_finish: object,
    config: object = { ...exempt, treasury: "mars1treasury" },
  ) => textOf(<Sale />, { answers: { sale: { config, event, simulate_finish } }, now, address: YOU });
  const paused = { refusal: { code: "paused", message: "", value: "native:uusdc", limit: "owner" } };
  const [early, late] = [page(END + 3 * DAY - 1, paused), page(END + 3 * DAY, paused)];
  for (const text of [early, late]) {
    expect(text).toContain("The sale waits, because Mars has paused USDC. The MarsDAO can unpause it.");
    expect(text).not.toMatch(/Anyone can finish|Finish the sale/);
  }
  expect(early).toContain("If it is still paused on");
  expect(early).not.toContain("Cancel the sale");
  expect(late).toContain("Cancel the sale");

  const lifted = page(END + 3 * DAY, { receipt: {} });
  expect(lifted).toContain("Finish the sale");
  expect(lifted).not.toContain("Cancel the sale");
  expect(lifted).toContain("cannot be finished while Mars has paused USDC");
  expect(page(END, { receipt: {} }, exempt)).not.toContain("paused");
});

test("airdrops are listed with what is left, and ask for the published list", () => {
  const campaign = { label: "june", root: "", leaves: 3, left: "5000000", start: 0, end: START };
  const answers = { airdrop: { campaigns: { campaigns: [campaign] } } };
  const text = textOf(<Airdrops />, { answers, now: START });
  expect(text).toContain("june 5.00 XMS left · Ended");
  expect(text).toContain("Find my claim");
});

test("vesting says what is yours now, and when the rest", () => {
  const grant = {
    released: "250000000",
    total: "1000000000",
    schedule: { start: { at: START }, period: 30 * DAY, count: 12 },
  };
  const account = { claimable: "250000000", locked: "750000000", power: "1000000000", harvests: [] };
  const vesting = { config: { launched_at: null }, account: { ...account, grants: [grant] } };
  const text = textOf(<Vesting />, { answers: { vesting }, now: START + 95 * DAY, address: YOU });
  expect(text).toContain("250.00 XMS can be claimed now");
  expect(text).toMatch(/750\.00 XMS later All by \d+ \w+/);
  expect(text).toMatch(/1,000\.00 XMS, next installment on .+ 250\.00 XMS released/);
  expect(text).toContain("Hand it over to another account");
  const offered = { ...vesting, account: { ...vesting.account, offered_to: "mars1other" } };
  expect(textOf(<Vesting />, { answers: { vesting: offered }, now: START, address: YOU })).toContain(
    "You offered all of it to mars1other",
  );
  const nothing = { ...account, claimable: "0", locked: "0", grants: [] };
  const empty = { answers: { vesting: { ...vesting, account: nothing } }, now: START, address: YOU };
  expect(textOf(<Vesting />, empty)).toContain("You have no vesting XMS");
});

const pool = {
  pool: 1,
  assets: ["XMS", "USDC"].map((symbol) => ({ asset: network.asset(symbol).id, decimals: 6 })),
  reserves: ["0", "0"],
  lp_token: "mars1lp",
  lp_supply: "0",
  fee: { total: 30, protocol: 5 },
};
const farm = {
  pool: 1,
  staked: "10000000",
  min_staked: "1",
  stream: { total: "28800000000", duration: DAY, elapsed: 0, left: "28800000000" },
};
const mining = { swap: { pools: { pools: [pool] } }, incentives: { pools: { pools: [farm] } } };

test("pools show their size and the yield of their rewards, and no volume that they do not know", () => {
  const filled = {
    ...pool,
    kind: {},
    prices: [],
    opened: 1,
    reserves: ["1000000000000", "1000000000000"],
    lp_supply: "20000000",
  };
  // $100 of fees, however quickly they came.
  const fees = { asset: network.asset("USDM"), amount: 100_000_000n };
  const shown = (changed: { farm?: object; pool?: object; seconds?: number; day?: object }) =>
    textOf(<Pools />, {
      loads: changed.seconds
        ? {
            trades: {
              recent: [{ paid: fees, kept: fees }],
              seconds: changed.seconds,
              peakSupply: 20_000_000n,
              ...changed.day,
            },
          }
        : {},
      now: START,
      answers: {
        swap: { pools: { pools: [{ ...filled, ...changed.pool }] } },
        incentives: { pools: { pools: [{ ...farm, ...changed.farm }] } },
        oracle: { inspect: inspection("0.5") },
        treasury: ampleTreasury,
      },
    });
  // $144 a day for the staked half of the pool and a new $1,000.
  const stream = { ...farm.stream, total: "288000000" };
  expect(shown({ farm: { stream } })).toContain(
    "Size $1,000,000 Daily volume – Fee APR – Reward APR 10.49 % Rewards are XMS, released over six months. They are funded for the next 1 day.",
  );
  expect(shown({ farm: { stream, bonus: farm.staked } })).toContain("Reward APR 5.25 %");
  // It would be 1,049%.
  expect(shown({})).toContain("Fee APR – Rewards 28,800 XMS a day");
  expect(shown({ farm: { min_staked: "10000001" } })).toContain("Reward APR Not started");

  expect(shown({ seconds: DAY })).toContain("Daily volume $100 Fee APR 3.64 %");
  // After four fifths have left, after the pool has doubled, and after too many withdrawals to tell.
  const peaked = (peakSupply?: bigint) => shown({ seconds: DAY, day: { peakSupply } });
  expect(peaked(100_000_000n)).toContain("Size $1,000,000 Daily volume $100 Fee APR 0.72 %");
  expect(peaked(10_000_000n)).toContain("Fee APR 3.64 %");
  expect(peaked()).toContain("Daily volume $100 Fee APR –");
  expect(shown({ seconds: 99 })).toMatch(/Daily volume – Fee APR – .*cannot read a whole day/);
  for (const pool of [{ opened: START - DAY + 1 }, { reserves: ["200000000", "200000000"] }])
    expect(shown({ seconds: DAY, pool })).toContain("Daily volume $100 Fee APR –");
});

test("staking shows a rate only if it can last, and no more rewards than are left", () => {
  const emission = { total: "180000000", duration: 180 * DAY, elapsed: 0, left: "180000000" };
  const buy_back = { total: "70000000", duration: 7 * DAY, elapsed: 6.5 * DAY, left: "5000000" };
  const shown = (emission_apr_360_days_bps: string) =>
    textOf(<Stake />, {
      now: START,
      answers: { staking: { apr: { emission_apr_360_days_bps }, pool: { staked: "1", emission, buy_back } } },
    });
  expect(shown("920")).toMatch(/earns 9\.2 %.*Yearly rate 9\.2 %.*Buybacks from fees 5\.00 XMS a day/);
  expect(shown("10001")).not.toMatch(/Yearly rate|100\.01/);
});

test("rewards show what liquidity and trades earned", () => {
  const day = { day: 19_999, fees: "10000000", own_fees: "1000000", claimed: false };
  const incentives = {
    ...mining.incentives,
    staker: { stakes: [{ pool: 1, lp: "5000000", owed: "7000000" }] },
    days: { days: [day] },
    simulate_claim_trades: { receipt: { amount: "3000000" } },
  };
  const text = textOf(<Rewards />, { answers: { ...mining, incentives }, now: START, address: YOU });
  expect(text).toContain("XMS and USDC You have staked 5.00 LP");
  expect(text).toContain("Collect 7.00 XMS");
  expect(text).toContain("3 Oct $1.00 of fees 3.00 XMS");
  expect(text).toContain("Claim 3.00 XMS");
});

test("rewards lead to a stake in a pool that is no longer listed", () => {
  const incentives = { pools: { pools: [] }, staker: { stakes: [{ pool: 1, lp: "5000000", owed: "0" }] } };
  const text = textOf(<Rewards />, { answers: { ...mining, incentives }, now: START, address: YOU });
  expect(text).toContain("XMS and USDC no longer earns rewards. Unstake your 5.00 LP");
});
