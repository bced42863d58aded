// The messages that each exchange signs, given what the contracts answer to its simulation.

import type { Call } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { decodeMessage } from "mars-sdk/wire";
import { expect, test } from "vitest";

import { answered, network } from "../test/network";
import type { Exchange, Input, Preview } from "./exchange";
import { exit, exitClaim } from "./exit";
import { farm } from "./farm";
import { provide, withdraw } from "./liquidity";
import { mint } from "./mint";
import { redeem } from "./redeem";

const [usdc, usdm, xms] = ["USDC", "USDM", "XMS"].map((symbol) => network.asset(symbol)) as [
  ReturnType<typeof network.asset>,
  ReturnType<typeof network.asset>,
  ReturnType<typeof network.asset>,
];
const DEADLINE = 1_790_000_120;
const input = (pay: Input["pay"], get: Input["get"], amount: bigint, side: Input["side"] = "pay"): Input => ({
  side,
  amount,
  pay,
  get,
  tolerance: 50n,
});

/** The outcome of one of the previews. */
function outcome(exchange: Exchange, typed: Input, answer: unknown, which = 0) {
  const query = exchange.previews(typed)[which];
  if (query === undefined) throw new Error("there is no such preview");
  const { outcome } = answered(query, answer) as Preview;
  if (outcome === undefined) throw new Error("the preview has no outcome");
  return { ...outcome, calls: outcome.calls as (deadline: number) => Call[] };
}

/** Messages inside a cw20 `send` in clear. */
const clear = (calls: Call[]) =>
  calls.map(({ contract, msg, funds = [] }) => {
    const { send } = msg as { send?: { contract: string; amount: string; msg: string } };
    return send === undefined
      ? { contract, msg, funds }
      : { contract, to: send.contract, amount: send.amount, msg: decodeMessage(send.msg) };
  });

test("a mint pays with coins, and accepts no less than the tolerance allows", () => {
  const receipt = { asset: usdc.id, amount: "100000000", price: "1", value: "100000000", fee: "0" };
  const simulation = { receipt: { ...receipt, usdm: "99999999" }, refusal: null };
  const { calls } = outcome(mint(network, [usdc]), input(usdc, usdm, 100_000_000n), simulation);
  expect(clear(calls(DEADLINE))).toEqual([
    {
      contract: "mars1treasury",
      msg: { mint: { min_out: "99500000", deadline: DEADLINE } },
      funds: [{ denom: "uusdc", amount: "100000000" }],
    },
  ]);
});

test("the minimum of a redemption is given for all of it, also where a part is queued", () => {
  const receipt = { usdm: "8000000000", price: "0.25", fee: "1", xms: "4000000000", queued: "7000000000" };
  const typed = input(usdm, xms, 8_000_000_000n);
  const { calls, label } = outcome(redeem(network), typed, { receipt }, 1);
  expect(label).toBe("Redeem 1,000 now, queue 7,000");
  expect(clear(calls(DEADLINE))).toEqual([
    {
      contract: "mars1usdm",
      to: "mars1treasury",
      amount: "8000000000",
      // 3,980 XMS for the eighth that is paid now.
      msg: { redeem: { min_out: "31840000000", deadline: DEADLINE, queue: true } },
    },
  ]);
});

const basket = {
  receipt: {
    usdm: "1000000000",
    paid: [
      { asset: usdc.id, amount: "737193056" },
      { asset: { native: "sats" }, amount: "421253" },
    ],
    external_high: "1000000000000",
    user_owned: "1000000000000",
  },
};

test("an exit sets a minimum for every asset", () => {
  const { calls, facts } = outcome(exit(network), input(usdm, usdm, 1_000_000_000n), basket);
  expect(facts[0]?.value).toBe("733.507091 USDC + 0.00419147 BTC");
  const min_out = [
    { asset: usdc.id, least: "733507091" },
    { asset: { native: "sats" }, least: "419147" },
  ];
  const msg = { claim_basket: { basket: { min_out, skip: [], deadline: DEADLINE } } };
  expect(clear(calls(DEADLINE))).toEqual([
    { contract: "mars1usdm", to: "mars1treasury", amount: "1000000000", msg },
  ]);
});

test("a queued claim exits by its id", () => {
  const claim = answered(exitClaim(network, 7), basket);
  expect(claim?.call(DEADLINE)).toMatchObject({
    contract: "mars1treasury",
    msg: { claim_basket: { id: 7, basket: { deadline: DEADLINE } } },
  });
  expect(answered(exitClaim(network, 7), { refusal: { code: "exit_budget" } })).toBeUndefined();
});

const pool = {
  pool: 2,
  kind: { stable: { amplification: 100 } },
  assets: [
    { asset: usdm.id, decimals: 6 },
    { asset: usdc.id, decimals: 6 },
  ],
  reserves: ["2000000000", "1000000000"],
  lp_token: "mars1lp",
  lp_supply: "3000000000",
  fee: { total: 4, protocol: 1 },
  prices: [{ low: "1", high: "1" }],
  opened: 1,
} as unknown as PoolResponse;

test("liquidity is added in the proportion of the pool, with an allowance that expires", () => {
  const exchange = provide(network, pool, false);
  const typed = input(usdm, usdm, 500_000_000n);
  const [query] = exchange.previews(typed);
  expect(query?.shownAs.message).toEqual({
    simulate_provide: { pool: 2, amounts: ["500000000", "250000000"] },
  });
  const receipt = { amounts: ["500000000", "250000000"], fees: ["0", "0"], lp: "750000000", lp_supply: "9" };
  const { calls } = outcome(exchange, typed, { receipt });
  expect(clear(calls(DEADLINE))).toEqual([
    {
      contract: "mars1usdm",
      msg: {
        increase_allowance: {
          spender: "mars1swap",
          amount: "500000000",
          expires: { at_time: "1790000240000000000" },
        },
      },
      funds: [],
    },
    {
      contract: "mars1swap",
      msg: {
        provide: {
          pool: 2,
          amounts: ["500000000", "250000000"],
          min_lp: "746250000",
          deadline: DEADLINE,
        },
      },
      funds: [{ denom: "uusdc", amount: "250000000" }],
    },
  ]);
});

test("liquidity is staked in the same transaction by naming the rewards contract as recipient", () => {
  const receipt = { amounts: ["500", "0"], fees: ["0", "0"], lp: "400", lp_supply: "9" };
  const { calls, label } = outcome(provide(network, pool, true, true), input(usdm, usdm, 500n), { receipt });
  expect(label).toBe("Provide and stake 0.0005 USDM");
  expect(calls(DEADLINE).at(-1)?.msg).toMatchObject({ provide: { recipient: "mars1incentives" } });
});

test("liquidity can be withdrawn in one asset", () => {
  const exchange = withdraw(network, pool, true, { held: 900_000n, staked: 5n });
  const receipt = { amounts: ["0", "1000000"], fees: ["0", "10"] };
  const typed = { ...input(exchange.pays[0] ?? usdm, usdc, 900_000n) };
  const { calls } = outcome(exchange, typed, { receipt });
  const msg = { withdraw_one: { pool: 2, asset: usdc.id, min_out: "995000", deadline: DEADLINE } };
  expect(clear(calls(DEADLINE))).toEqual([{ contract: "mars1lp", to: "mars1swap", amount: "900000", msg }]);
});

test("a withdrawal unstakes only what the wallet lacks", () => {
  const exchange = withdraw(network, pool, false, { held: 300n, staked: 1_000n });
  const receipt = { amounts: ["5", "5"], fees: ["0", "0"] };
  expect(clear(outcome(exchange, input(usdm, usdc, 900n), { receipt }).calls(DEADLINE))).toMatchObject([
    { contract: "mars1incentives", msg: { withdraw: { pool: 2, lp: "600" } } },
    { contract: "mars1lp", amount: "900" },
  ]);
});

test("liquidity in one asset warns of what the swap within it loses", () => {
  const small = {
    ...pool,
    reserves: ["4000", "1000"],
    lp_supply: "2000",
    prices: [{ low: "0.25", high: "0.25" }],
  };
  const warning = (exchange: Exchange, amount: bigint, receipt: object) =>
    outcome(exchange, input(usdc, usdc, amount), { receipt: { fees: [], lp_supply: "1", ...receipt } })
      .warning?.text;
  const providing = provide(network, small, true);
  expect(warning(providing, 2n, { amounts: ["0", "2"], lp: "2" })).toBeUndefined();
  // Four times one reserve makes twice the LP tokens.
  expect(warning(providing, 3_000n, { amounts: ["0", "3000"], lp: "2000" })).toMatch(/33\.33\s%/);
  const withdrawing = withdraw(network, small, true, { held: 1_000n, staked: 0n });
  expect(warning(withdrawing, 1_000n, { amounts: ["0", "750"] })).toMatch(/ 25\s%/);
});

test("LP tokens are staked by sending them, and withdrawn by pool", () => {
  const lp = exchangeAsset(farm(network, pool, "stake"));
  const farms = { pools: [] };
  const staked = outcome(farm(network, pool, "stake"), input(lp, lp, 5n), farms);
  expect(clear(staked.calls(DEADLINE))).toEqual([
    { contract: "mars1lp", to: "mars1incentives", amount: "5", msg: { deposit: {} } },
  ]);
  const unstaked = outcome(farm(network, pool, "unstake"), input(lp, lp, 5n), farms);
  expect(unstaked.calls(DEADLINE)).toEqual([
    { contract: "mars1incentives", msg: { withdraw: { pool: 2, lp: "5" } } },
  ]);
});

const exchangeAsset = ({ pays: [asset] }: Exchange) => {
  if (asset === undefined) throw new Error("the exchange takes no asset");
  return asset;
};
