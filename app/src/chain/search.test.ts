import { Unreachable } from "mars-sdk";
import { expect, expectTypeOf, test, vi } from "vitest";
import { connectTo, statusAt } from "../test/node";
import { LastingError } from "./live";
import { type Search, searchIndex } from "./search";

const MINE = "message.sender='you'";
const TIMEOUT = new DOMException("signal timed out", "TimeoutError");
const failWith = (cause: Error): Promise<never> => Promise.reject(new Unreachable("no response", { cause }));

test("a search that names nobody needs a lower height, and there is no other way to the index", () => {
  expectTypeOf<"execute._contract_address='swap'">().not.toExtend<Search>();
  expectTypeOf<"wasm-mars_hop.pool='1' AND tx.height<9">().not.toExtend<Search>();
  expectTypeOf<"wasm-mars_hop.pool='1' AND tx.height>9">().toExtend<Search>();
  const sources = import.meta.glob<string>(["../**/*.{ts,tsx}", "!../**/*.test.*"], {
    query: "?raw",
    import: "default",
    eager: true,
  });
  const searching = Object.entries(sources).filter(([, text]) => /(tx|block)_search|GetTxsEvent/.test(text));
  expect(searching.map(([path]) => path)).toEqual(["./search.ts"]);
});

test.each([TIMEOUT, new DOMException("Fetch is aborted", "AbortError"), new Error("HTTP status 504")])(
  "after $message, a search is not sent again until the visitor acts",
  async (cause) => {
    const tx_search = vi.fn(() => failWith(cause));
    const live = connectTo({ status: () => statusAt(9), tx_search });
    const fails = () => expect(searchIndex(live, MINE)).rejects.toThrow("took too long");
    await fails();
    await fails();
    expect(tx_search).toHaveBeenCalledTimes(1);
    live.refresh();
    await fails();
    expect(tx_search).toHaveBeenCalledTimes(2);
  },
);

test.each([
  ["the connection is lost", TIMEOUT, () => failWith(TIMEOUT)],
  ["the node throttles", new Error("HTTP status 429"), () => statusAt(9)],
])("a search is not given up because %s", async (_, cause, status) => {
  const tx_search = vi.fn(async () => ({ txs: [] })).mockImplementationOnce(() => failWith(cause));
  const live = connectTo({ status, tx_search });
  await expect(searchIndex(live, MINE)).rejects.toThrow("no response");
  expect(await searchIndex(live, MINE)).toEqual([]);
});

test("a list whose search times out keeps its content, and says why it is no longer updated", async () => {
  const tx_search = vi.fn<() => Promise<object>>(() => failWith(TIMEOUT)).mockResolvedValueOnce({ txs: [1] });
  const live = connectTo({ status: () => statusAt(9), tx_search });
  const load = () => live.cache.fetchQuery(live.loaded(["list"], () => searchIndex(live, MINE), 1_000));
  await load();
  expect(await load()).toEqual({
    value: [1],
    error: expect.stringMatching("too long"),
    cause: expect.any(LastingError),
  });
});
