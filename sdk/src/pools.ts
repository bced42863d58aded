// The pools that clients use without being asked. Anyone can create a pool of their own token for the price of its
// gas, so nothing here reads them all.

import { allSources, ofPools, SPAN } from "./lists.js";
import { type AssetId, assetKey, type Network } from "./network.js";
import { followedBy, type Query } from "./query.js";
import type { PoolResponse, PoolsResponse } from "./schema/swap.js";
import { decodeFields, encodeFields, fromHex, toText } from "./wire.js";

/**
 * The contract's map from keys like `constant_product|cw20:ADDRESS|native:DENOM` to ids, the same in every release.
 * Its query `pool_of` would take a request for every ordered list of up to four assets.
 */
const INDEX = "\0\x07pool_of";
const ENTRIES = 20;
const COIN = "native:";

const tokensAmong = (ids: AssetId[]) => [...new Set(ids.filter((id) => "cw20" in id).map(assetKey))];

/**
 * The stable pools, which only the MarsDAO creates, and the pools between known assets: coins, the tokens of the
 * network and of its oracle, and those that are `traded`. Unlike with `allPools`, an attacker cannot make it
 * slow.
 */
export function knownPools(network: Network, traded: AssetId[] = []): Query<PoolsResponse> {
  const listed = [...network.assets.map(({ id }) => id), ...traded];
  const first = network.query("swap", { pools: { limit: SPAN } });
  return followedBy({ ...first, key: `${first.key} among ${tokensAmong(listed)}` }, ({ pools: page }) => {
    const among = (ids: AssetId[]): [PoolsResponse, Query<PoolsResponse> | undefined] => {
      const tokens = tokensAmong(ids);
      const pools = page.filter(
        ({ kind, assets }) =>
          "stable" in kind ||
          assets.every(({ asset }) => "native" in asset || tokens.includes(assetKey(asset))),
      );
      return [{ pools }, page.length < SPAN ? undefined : search(network, tokens, pools, "", [])];
    };
    const [found, rest] = among(listed);
    if (!network.has("oracle") || (!rest && found.pools.length === page.length)) return [found, rest];
    return [
      found,
      followedBy(allSources(network), ({ sources }) =>
        among([...listed, ...sources.map(({ asset }) => asset)]),
      ),
    ];
  });
}

/** `key` itself if its pool is wanted, or else the next key at which a wanted pool can be. */
export function nextKey(key: string, tokens: string[]): string | undefined {
  const [, base = ""] = key.split("|");
  const wanted = (base.startsWith(COIN) ? [...tokens, base] : tokens)
    .flatMap((each) => [...tokens, COIN].map((quote) => `constant_product|${each}|${quote}`))
    .concat("stable|");
  if (wanted.some((prefix) => key.startsWith(prefix))) return key;
  return [...wanted, `constant_product|${COIN}`].sort().find((next) => next > key);
}

/** Reads the index from a key on, skipping what is not wanted, and then adds the pools that it has found. */
function search(
  network: Network,
  tokens: string[],
  pools: PoolResponse[],
  from: string | undefined,
  ids: number[],
): Query<PoolsResponse> | undefined {
  const start = from === undefined ? from : nextKey(from, tokens);
  if (start === undefined) {
    const later = ids.filter((id) => id > SPAN);
    return later.length > 0 ? ofPools(network, "pools", later, ({ pool }) => pool, pools) : undefined;
  }
  const contract = network.address("swap");
  const page = {
    key: contract + start,
    path: "/cosmwasm.wasm.v1.Query/AllContractState",
    data: encodeFields(contract, fromHex(encodeFields(INDEX + start, 0, ENTRIES))),
    read: decodeFields,
    shownAs: { contract, message: { raw: start } },
  };
  return followedBy(page, (fields) => {
    const found = (fields.get(1) ?? []).flatMap((entry) => {
      const key = keyOf(entry);
      return key && nextKey(key, tokens) === key ? Number(toText(decodeFields(entry).get(2)?.[0])) : [];
    });
    return [{ pools }, search(network, tokens, pools, keyOf(fields.get(2)?.[0]), [...ids, ...found])];
  });
}

/** The key of an entry or of the next page, if it is within the index. */
function keyOf(message: Uint8Array | undefined): string | undefined {
  const key = toText(message && decodeFields(message).get(1)?.[0]);
  return key.startsWith(INDEX) ? key.slice(INDEX.length) : undefined;
}
