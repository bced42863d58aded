import { expect, test, vi } from "vitest";

import vectors from "../../tests/vectors/conversions.json" with { type: "json" };
import type { Message } from "../src/message.js";
import type { Querier } from "../src/node.js";
import { NodeError } from "../src/rpc.js";
import { WouldFail } from "../src/signing/errors.js";
import type { Rehearsed } from "../src/signing/rehearse.js";
import { topUpsFor, withTopUps } from "../src/signing/top-ups.js";
import { withCoins } from "./network.js";

const holding = { token: "mars1usdm", denom: "uusdm", tokens: 0n, coins: 0n, paysFees: true };
const topUp = (account: string): Message => ({ contract: "mars1usdm", msg: { top_up: { account } } });
const topUps = (count: number): Message[] => Array.from({ length: count }, (_, at) => topUp(`mars1p${at}`));
const payout = { contract: "mars1governance", msg: {} };
const base: Rehearsed = { messages: [payout, payout], gas: 1, events: [] };

/** A chain on which every account has these coins. */
const balances = (coins: Record<string, bigint>) => ({
  query: vi.fn(async () => new Map(Object.entries(coins))) as Querier["query"],
});

test.each(vectors.top_ups)("$name", async ({ payees, refused, room, left_out, simulations }) => {
  const all = topUps(payees);
  const blocked = refused.map((at) => all[at]);
  const rehearse = vi.fn(async (messages: Message[]) => {
    const fitting = messages.slice(0, base.messages.length + room);
    const at = fitting.findIndex((each) => blocked.includes(each));
    if (at >= 0) throw new WouldFail(`failed to execute message; message index: ${at}: unauthorized`);
    if (fitting.length < messages.length) throw new NodeError(`message index: ${fitting.length}: out of gas`);
    return { ...base, messages };
  });
  const { messages } = await withTopUps(base, all, rehearse);
  const leftOut: number[] = left_out;
  expect(messages).toEqual([...base.messages, ...all.filter((_, at) => !leftOut.includes(at))]);
  expect(rehearse).toHaveBeenCalledTimes(simulations);
});

test("top-ups do not take a transaction beyond half a block", async () => {
  const rehearse = async (messages: Message[]) => ({ ...base, messages, gas: messages.length * 5_000_000 });
  expect(await withTopUps(base, topUps(4), rehearse)).toMatchObject({ gas: 25_000_000 });
});

test.each([
  new NodeError("account sequence mismatch, expected 2, got 1"),
  new WouldFail("failed to execute message; message index: 1: insufficient funds"),
])("no payee is dropped for %s", async (error) => {
  await expect(withTopUps(base, topUps(2), () => Promise.reject(error))).rejects.toBe(error);
});

test.each(vectors.short_of_coins)("a payee with $coins coins is short: $is_short", async (each) => {
  const calls = await topUpsFor(balances({ uusdm: BigInt(each.coins) }), withCoins(), holding, ["mars1you"]);
  expect(calls).toEqual(each.is_short ? [topUp("mars1you")] : []);
});

test.each([
  [true, 1],
  ["as_needed", 0],
  [false, 0],
] as const)("with convert = %s, a payee who has another fee coin gets %i top-ups", async (convert, count) => {
  expect(await topUpsFor(balances({ umars: 5n }), withCoins(convert), holding, ["mars1you"])).toHaveLength(
    count,
  );
});

test("a node cannot make the client read more than 100 balances", async () => {
  const state = balances({});
  await topUpsFor(state, withCoins(), holding, Array(500).fill("mars1you"));
  expect(state.query).toHaveBeenCalledTimes(100);
});
