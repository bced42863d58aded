import { expect, test } from "vitest";

import vectors from "../../tests/vectors/pools.json" with { type: "json" };
import { type AssetId, allPauses, assetKey, knownPools, type Query, Rpc, runQuery } from "../src/index.js";
import { nextKey } from "../src/pools.js";
import { decodeFields, decodeNumber, encodeFields, fromHex, toText } from "../src/wire.js";
import { network } from "./network.js";
import { abci, node, serve } from "./node.js";

test.each(vectors.keys)("after $key, the search goes on at $next", ({ key, next }) => {
  expect(nextKey(key, ["cw20:c", "cw20:m"]) ?? null).toBe(next);
});

const [usdc, usdm, priced] = [{ native: "uusdc" }, { cw20: "mars1usdm" }, { cw20: "mars1priced" }];
const junk = (at: number) => ({ cw20: `mars1${"avz"[at % 3]}${at}` });
const strangers = (tokens: number): AssetId[][] =>
  Array.from({ length: tokens }, (_, at) =>
    [usdc, usdm].flatMap((known) => [
      [known, junk(at)],
      [junk(at), known],
    ]),
  ).flat();

/** Asks a swap contract that has pools of these assets. Those of three are stable. */
async function ask<T>(lists: AssetId[][], query: Query<T>): Promise<{ value: T; requests: number }> {
  const kindOf = (assets: AssetId[]) => (assets.length > 2 ? "stable" : "constant_product");
  const pools = lists.map((ids, at) => ({
    pool: at + 1,
    kind: { [kindOf(ids)]: {} },
    assets: ids.map((asset) => ({ asset })),
  }));
  const index = new Map(
    lists.map((ids, at) => [`\0\x07pool_of${[kindOf(ids), ...ids.map(assetKey)].join("|")}`, at + 1]),
  );
  const keys = [...index.keys(), "config"].sort();
  const storage = (page: Uint8Array) => {
    const [start, limit] = [toText(decodeFields(page).get(1)?.[0]), decodeNumber(page, 3)];
    const rest = keys.filter((key) => key >= start);
    const models = rest
      .slice(0, limit)
      .map((key) => encodeFields(fromHex(encodeFields(key, `${index.get(key)}`))));
    return `${models.join("")}12${encodeFields(fromHex(encodeFields(rest[limit] ?? ""))).slice(2)}`;
  };
  let requests = 0;
  serve(
    node(({ params }) => {
      requests++;
      const request = decodeFields(fromHex(params.data ?? "")).get(2)?.[0] ?? new Uint8Array();
      if (params.path?.endsWith("AllContractState")) return abci(fromHex(storage(request)));
      const message = JSON.parse(toText(request));
      const { start_after = 0, limit } = message.pools ?? message.pauses ?? message.sources;
      const page = pools.slice(start_after, start_after + limit);
      const pauses = page.map(({ pool }) => ({ switch: { swap: pool } }));
      return abci(
        fromHex(encodeFields(JSON.stringify({ pools: page, pauses, sources: [{ asset: priced }] }))),
      );
    }),
  );
  return { value: (await runQuery(new Rpc("http://127.0.0.1:1"), query)).value, requests };
}

async function lookUp(lists: AssetId[][], traded: AssetId[] = []) {
  const { value, requests } = await ask(lists, knownPools(network, traded));
  return { ids: value.pools.map(({ pool }) => pool), requests };
}

test("a few pools take one request, and another if a token is not in the network file", async () => {
  expect(await lookUp([[usdm, usdc]])).toEqual({ ids: [1], requests: 1 });
  expect(await lookUp([...strangers(1), [priced, usdc]])).toEqual({ ids: [5], requests: 2 });
});

test("known pools are found behind those of strangers, whose number does not matter", async () => {
  const behind = (tokens: number) =>
    lookUp([
      [usdm, usdc],
      ...strangers(tokens),
      [usdc, junk(1), usdm],
      [usdc, priced],
      [{ native: "uatom" }, usdc],
    ]);
  const [few, many] = [await behind(100), await behind(500)];
  expect(few.ids).toEqual([1, 402, 403, 404]);
  expect(many).toEqual({ ids: [1, 2002, 2003, 2004], requests: few.requests });
});

test("a traded token counts as known", async () => {
  expect((await lookUp(strangers(100), [junk(50)])).ids).toEqual([201, 202, 203, 204]);
});

test("the pauses of neighboring pools share a request", async () => {
  const pools = [1, 10, 11, 300].map((pool) => ({ pool }));
  const { value, requests } = await ask(strangers(100), allPauses(network, "swap", pools));
  expect([value.pauses, requests]).toEqual([pools.map(({ pool }) => ({ switch: { swap: pool } })), 3]);
});
