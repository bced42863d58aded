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

/** A query of a contract. */
export function contractQuery<T>(contract: string, message: object): Query<T> {
  const json = JSON.stringify(message);
  return {
    key: contract + json,
    path: "/cosmwasm.wasm.v1.Query/SmartContractState",
    data: encodeFields(contract, json),
    read: (bytes) => JSON.parse(toText(decodeFields(bytes).get(1)?.[0])) as T,
    shownAs: { contract, message },
  };
}

/** The version that a contract stores under the cw2 standard. */
export const contractVersion = (contract: string): Query<string> => ({
  key: `version ${contract}`,
  path: "/cosmwasm.wasm.v1.Query/RawContractState",
  data: encodeFields(contract, "contract_info"),
  read: (bytes) => JSON.parse(toText(decodeFields(bytes).get(1)?.[0])).version,
  shownAs: { contract, message: { raw: "contract_info" } },
});

export const isAtLeast = (version: string, release: string): boolean =>
  version.localeCompare(release, "en", { numeric: true }) >= 0;

/** All coins of an account, by denom. */
export function bankBalances(address: string): Query<Map<string, bigint>> {
  const page = (before: Map<string, bigint>, key?: Uint8Array): Query<Map<string, bigint>> => ({
    key: `coins ${address}`,
    path: "/cosmos.bank.v1beta1.Query/AllBalances",
    data: key === undefined ? encodeFields(address) : encodeFields(address, fromHex(encodeFields(key))),
    read: (bytes) => {
      const coins = (decodeFields(bytes).get(1) ?? []).map((entry) => {
        const coin = decodeFields(entry);
        return [toText(coin.get(1)?.[0]), BigInt(toText(coin.get(2)?.[0]))] as const;
      });
      return new Map([...before, ...coins]);
    },
    more: (value, bytes) => {
      const pagination = decodeFields(bytes).get(2)?.[0];
      const next = pagination && decodeFields(pagination).get(1)?.[0];
      return next?.length ? page(value, next) : undefined;
    },
    shownAs: { message: { bank: { all_balances: { address } } } },
  });
  return page(new Map());
}
