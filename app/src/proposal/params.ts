// What messages do to the parameters of a contract.

import type { Network } from "mars-sdk";
import { t } from "../i18n";
import { type Field, fieldsOf } from "./fields";
import { isObject, type Json, Undecodable } from "./json";
import { paramsOf } from "./shapes";

/** Values in words, by dotted name. The words are exact, so they can be compared. */
export type Params = Map<string, string>;
/** `whole`: the message replaces all parameters. */
export type Change = { contract: string; whole: boolean; values: Params };

/** Parameters as `update_params` would carry them. */
export function paramFields(network: Network, contract: string, params: unknown, patch = false): Field[] {
  const shape = paramsOf(contract);
  if (shape === undefined) throw new Undecodable(t("The app does not know that contract's parameters."));
  return fieldsOf(params, shape, { network, contract, path: ["update_params", "params"], beside: {} }, patch);
}

/** The name of the parameter that a field sets, if any. */
function paramName({ path: [message, group, ...rest], ignored, value }: Field): string | undefined {
  if (ignored) return undefined;
  if (message === "update_params" && group === "params") return rest.join(".");
  if (message !== "lower_limits" || value == null || rest[0] === "asset_caps") return undefined;
  return rest.join(".").replace(/^mint_/, "mint_limit.");
}

export const paramsIn = (fields: Field[]): Params =>
  new Map(
    fields.flatMap((field) => {
      const name = paramName(field);
      return name === undefined ? [] : [[name, field.text] as const];
    }),
  );

/** The parameters in a contract's configuration; undefined if another version of it has other types. */
export function currentParams(network: Network, contract: string, config: Json): Params | undefined {
  try {
    return paramsIn(paramFields(network, contract, config.params));
  } catch (error) {
    if (error instanceof Undecodable) return undefined;
    throw error;
  }
}

const after = (params: Params, changes: Change[]): Params =>
  new Map([...params, ...changes.flatMap(({ values }) => [...values])]);

/** The parameters of one contract that `first` changes, and that `second` overwrites by replacing them all. */
export function undone(now: Params, first: Change[], second: Change[]): string[] {
  if (!second.some(({ whole }) => whole)) return [];
  const last = after(now, second);
  return [...after(now, first)]
    .filter(([name, value]) => value !== now.get(name) && value !== last.get(name))
    .map(([name]) => name);
}

/** The patch that turns `before` into `next`. A list is replaced whole. */
export function difference(before: Json, next: Json): Json {
  const changed = Object.keys({ ...before, ...next }).flatMap((name): [string, unknown][] => {
    const [from, to] = [before[name] ?? null, next[name] ?? null];
    if (!isObject(from) || !isObject(to))
      return JSON.stringify(from) === JSON.stringify(to) ? [] : [[name, to]];
    const inner = difference(from, to);
    return Object.keys(inner).length > 0 ? [[name, inner]] : [];
  });
  return Object.fromEntries(changed);
}
