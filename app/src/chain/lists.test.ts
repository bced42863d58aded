import { allLoans, allPools, bankBalances } from "mars-sdk";
import { decodeFields, encodeFields, fromHex, toBase64, toText } from "mars-sdk/wire";
import { afterEach, expect, test, vi } from "vitest";
import { untilDust } from "../features/loans/bad-debt";
import { network } from "../test/network";
import { Live } from "./live";
import { readPauses } from "./pauses";
import { mayBeUsed } from "./reach";

type Call = { id: number; method: string; params: { data: string; height?: string } };

/** A connection to a node at block 7 that answers queries like this. Also returns the heights that were asked for. */
function connect(answer: (request: Map<number, Uint8Array[]>) => string) {
  const heights: (string | undefined)[] = [];
  const reply = ({ id, method, params }: Call) => {
    if (method === "status") {
      const sync_info = { latest_block_height: "7", latest_block_time: "2030-01-01T00:00:00Z" };
      return { id, result: { node_info: { network: "mars-test-1" }, sync_info } };
    }
    heights.push(params.height);
    const value = toBase64(fromHex(answer(decodeFields(fromHex(params.data)))));
    return { id, result: { response: { value, height: "7" } } };
  };

  vi.stubGlobal("fetch", async (_: string, { body }: { body: string }) => {
    const calls: Call | Call[] = JSON.parse(body);
    return Response.json(Array.isArray(calls) ? calls.map(reply) : reply(calls));
  });
  return { live: new Live(network), heights };
}

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each([
  [29, 1],
  [30, 2],
  [65, 3],
])("%i pools are read with %i queries of the same block", async (count, queries) => {
  const pools = Array.from({ length: count }, (_, index) => ({ pool: index + 1 }));
  const { live, heights } = connect((request) => {
    const { start_after = 0, limit } = JSON.parse(toText(request.get(2)?.[0])).pools;
    return encodeFields(JSON.stringify({ pools: pools.slice(start_after, start_after + limit) }));
  });
  const question = allPools(network);
  expect(await live.cache.fetchQuery(live.watched(question))).toEqual({ value: { pools }, height: 7 });
  expect(heights).toEqual([undefined, ...Array(queries - 1).fill("7")]);
});

test("coins on a later page are not hidden by those that others sent", async () => {
  const coin = (denom: string, amount: string) => fromHex(encodeFields(denom, amount));
  const { live } = connect((request) => {
    const key = toText(decodeFields(request.get(2)?.[0] ?? new Uint8Array()).get(1)?.[0]);
    if (key === "uusdc") return encodeFields(coin("uusdc", "5"));
    return encodeFields(coin("ibc/DUST", "1"), fromHex(encodeFields("uusdc")));
  });
  expect(Object.fromEntries(await live.query(bankBalances("mars1a")))).toEqual({ "ibc/DUST": 1n, uusdc: 5n });
});

test("a network's coins are found behind endless dust", async () => {
  const coin = (denom: string, amount: string) => fromHex(encodeFields(denom, amount));
  const { live, heights } = connect((request) => {
    const denom = toText(request.get(2)?.[0]);
    if (/^\w+$/.test(denom)) return encodeFields(coin(denom, denom === "uusdc" ? "5" : "0"));
    return encodeFields(coin("ibc/DUST", "1"), fromHex(encodeFields("ibc/MORE")));
  });
  const coins = await live.query(bankBalances("mars1a", network));
  expect([Object.fromEntries(coins), heights.length]).toEqual([{ "ibc/DUST": 1n, uusdc: 5n }, 4]);
});

test.each([
  ["0", 150],
  ["100", 400],
])("of 400 loans with a debt of %s, %i are read", async (debt, count) => {
  const loans = Array.from({ length: 400 }, (_, at) => ({ borrower: at + 1, loan: { debt } }));
  const { live } = connect((request) => {
    const { start_after, limit } = JSON.parse(toText(request.get(2)?.[0])).loans;
    return encodeFields(JSON.stringify({ loans: loans.slice(start_after?.borrower).slice(0, limit) }));
  });
  const query = untilDust(allLoans(network, 1));
  expect((await live.query(query)).loans).toHaveLength(count);
});

test("a pause of any pool is found, without reading the pools", async () => {
  const keys = ["\0\x08switchesprovide:77", "\0\x08switchesswap:300", "config"];
  const { live } = connect((request) => {
    const asked = request.get(2)?.[0] ?? new Uint8Array();
    if (!toText(asked).startsWith("{")) {
      const rest = keys.filter((key) => key >= toText(decodeFields(asked).get(1)?.[0]));
      return encodeFields(...rest.slice(0, 2).map((key) => fromHex(encodeFields(key))));
    }
    const swap = JSON.parse(toText(asked)).pauses?.start_after + 1;
    const pauses = swap ? [{ switch: { swap }, paused: swap === 300, state: {} }] : [];
    return encodeFields(JSON.stringify({ pauses, sources: [] }));
  });
  expect(await readPauses(live, network, 0)).toEqual({
    found: [{ what: "swaps and deposits in pool 300" }],
    incomplete: false,
  });
});

test("only channels that the app could trust are looked into", () => {
  const isUsed = mayBeUsed(network, ["channel-1"]);
  const ends = [
    ["transfer", "channel-1"],
    ["wasm.mars1bridge", "channel-2"],
    ["transfer", "channel-3"],
    ["wasm.mars1other", "channel-4"],
  ] as const;
  const used = ends.map(([port, channel]) => isUsed({ here: { port, channel }, there: { port, channel } }));
  expect(used).toEqual([true, true, false, false]);
});
