import { parseJson } from "./json.js";
import type { Network } from "./network.js";
import { decodeFields, encodeFields, fromHex, toText } from "./wire.js";

/** A query to the chain. Queries with the same key are sent once, whoever uses them. */
export type Query<T> = {
  key: string;
  path: string;
  data: string;
  read: (bytes: Uint8Array) => T;
  /** If the response is a page of a list: the query that adds the next page to `value`, unless this was the last. */
  more?(value: T, bytes: Uint8Array): Query<T> | undefined;
  /** The query for a shorter page, in case the node runs out of gas on this one. */
  shorter?(): Query<T> | undefined;
  /** Set by `mapQuery`: the underlying query, and the function that converts its response. */
  derived?: { from: Query<unknown>; turn: (answer: unknown) => T };
  /** The query in readable form, to show where a number comes from. */
  shownAs: { contract?: string; message: unknown };
};

/** The same query with its response converted. Only the raw response is cached, so `turn` may depend on anything. */
export function mapQuery<T, U>(query: Query<T>, turn: (answer: T) => U): Query<U> {
  const { key, path, data, shownAs, derived } = query;
  return {
    key,
    path,
    data,
    shownAs,
    read: (bytes) => turn(query.read(bytes)),
    derived: {
      from: derived?.from ?? query,
      turn: (answer) => turn(derived ? derived.turn(answer) : (answer as T)),
    },
  };
}

/** A query in steps. From an answer, `next` makes the result so far, and the query that completes it, if any. */
export const followedBy = <A, T>(
  query: Pick<Query<A>, "key" | "path" | "data" | "read" | "shownAs">,
  next: (answer: A) => [T, Query<T> | undefined],
): Query<T> => ({
  ...query,
  read: (bytes) => next(query.read(bytes))[0],
  more: (_, bytes) => next(query.read(bytes))[1],
});

/** A query of a contract. */
export function contractQuery<T>(contract: string, message: object): Query<T> {
  const json = JSON.stringify(message);
  return {
    key: contract + json,
    path: "/cosmwasm.wasm.v1.Query/SmartContractState",
    data: encodeFields(contract, json),
    read: (bytes) => parseJson<T>(toText(decodeFields(bytes).get(1)?.[0])),
    shownAs: { contract, message },
  };
}

type Coins = Map<string, bigint>;
const PAGE = 100;

/**
 * The coins of an account, by denom. Anyone can send it thousands. With a `network`, this reads one page of them, and
 * then only those of its assets and fees.
 */
export function bankBalances(address: string, network?: Network): Query<Coins> {
  const denoms = network && [...new Set(denomsOf(network))];
  const ask = (method: string, before: Coins, field: string | Uint8Array): Query<Coins> => ({
    key: `coins ${address} ${denoms ?? "*"}`,
    path: `/cosmos.bank.v1beta1.Query/${method}`,
    data: encodeFields(address, field),
    read: (bytes) => {
      const coins = (decodeFields(bytes).get(1) ?? []).map((entry) => {
        const coin = decodeFields(entry);
        return [toText(coin.get(1)?.[0]), BigInt(toText(coin.get(2)?.[0]))] as const;
      });
      return new Map([...before, ...coins.filter(([, amount]) => amount > 0n)]);
    },
    shownAs: { message: { bank: { all_balances: { address } } } },
  });
  const each = (before: Coins, [denom, ...rest]: string[]): Query<Coins> | undefined =>
    denom === undefined ? denom : { ...ask("Balance", before, denom), more: (value) => each(value, rest) };
  // Without a limit, the node would count all coins.
  const page = (before: Coins, key: Uint8Array | ""): Query<Coins> => ({
    ...ask("AllBalances", before, fromHex(encodeFields(key, 0, PAGE))),
    more: (value, bytes) => {
      const pagination = decodeFields(bytes).get(2)?.[0];
      const next = pagination && decodeFields(pagination).get(1)?.[0];
      if (!next?.length) return undefined;
      return denoms ? each(value, denoms) : page(value, next);
    },
  });
  return page(new Map(), "");
}

const denomsOf = ({ assets, feeCoins }: Network): string[] => [
  ...assets.flatMap(({ id, coin }) => ("native" in id ? id.native : (coin ?? []))),
  ...feeCoins.map(({ denom }) => denom),
];
