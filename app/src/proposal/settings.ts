// The settings that a message changes, and where their current values are.

import { contractQuery, type Query } from "mars-sdk";
import table from "../../../packages/mars-types/meanings/settings.json";
import { contractInfo } from "./chain-queries";
import { at, isObject, type Json } from "./json";
import type { Call } from "./read";
import { messagesOf, paramsOf, type Shape } from "./shapes";
import type { Path } from "./values";

/** An entry of settings.json. Its `only` is not needed here, since old values are read with the message's type. */
export type Rule = {
  /** `"$name"` stands for that field of the message. Without a query, the values are in the contract's info. */
  query?: Json;
  /** The values are in the entry of this list whose `keys` match the message. */
  list?: string;
  keys?: Record<string, string>;
  /** The path of each field's current value. */
  fields?: Record<string, string>;
  /** If a field is a list: the part that identifies an entry. Without one, entries are compared by position. */
  identity?: string;
  /** The list of addresses that the message's `remove` and `add` edit. */
  members?: string;
  /** The new value takes effect later. */
  deferred?: boolean;
};

/** `body` is the part of the message at `path`. */
export type Setting = { rule: Rule; path: Path; body: Json; query: Query<unknown> };

const below = (prefix: string, names: string[]) =>
  Object.fromEntries(names.map((name) => [name, `${prefix}.${name}`]));

const TERMS = Object.keys(messagesOf("hyperlane").set_route?.fields ?? {}).filter(
  (name) => name !== "domain",
);

const SHARED: Record<string, Record<string, Rule>> = table;
const OWN: typeof SHARED = {
  "": {
    "wasm.clear_admin": { fields: { admin: "admin" } },
    "wasm.migrate": { fields: { new_code_id: "code_id" } },
    "wasm.update_admin": { fields: { admin: "admin" } },
  },
  hyperlane: {
    set_route: {
      query: { routes: {} },
      list: "routes",
      keys: below("terms", ["domain"]),
      fields: below("terms", TERMS),
    },
  },
};

/** The dotted names of the parameters that a message sets. A list is one parameter. */
const paramNames = (params: unknown, shape: Shape | undefined, patch: boolean): string[] =>
  Object.entries(shape?.fields ?? {}).flatMap(([name, field]) => {
    const value = at(params, name);
    if (patch && value === undefined) return [];
    if (field.kind !== "object" || !isObject(value)) return name;
    return paramNames(value, field, patch).map((inner) => `${name}.${inner}`);
  });

const filled = (query: Json, body: Json): Json =>
  JSON.parse(JSON.stringify(query), (_, value) =>
    typeof value === "string" && value.startsWith("$") ? body[value.slice(1)] : value,
  );

export function settingsOf({ address, contract, message, patch = false }: Call): Setting[] {
  const params = paramNames(at(message, "update_params", "params"), paramsOf(contract), patch);
  const rules: Record<string, Rule> = {
    "update_params.params": { query: { config: {} }, fields: below("params", params) },
    ...SHARED["*"],
    ...SHARED[contract],
    ...OWN[contract],
  };
  return Object.entries(rules).flatMap(([key, rule]) => {
    const setting = (body: unknown, path: Path): Setting[] => {
      if (Array.isArray(body)) return body.flatMap((each, index) => setting(each, [...path, index + 1]));
      if (!isObject(body)) return [];
      const query = rule.query ? contractQuery(address, filled(rule.query, body)) : contractInfo(address);
      return [{ rule, path, body, query }];
    };
    return setting(at(message, ...key.split(".")), key.split("."));
  });
}
