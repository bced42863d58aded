// Settings that are safe only while one coin backs USDM.

import { assetKey, type Network } from "mars-sdk";
import { decodeMessage } from "mars-sdk/wire";
import { isObject } from "./json";

/** Assets are given by their keys. `rate` and `floor` are those of the daily mint limit. */
export type Backing = { capped: string[]; held: string[]; fixed: string[]; rate: number; floor: number };
export type Risk = "fixed price" | "mint limit";

const DEFAULT_LIMIT = { rate: 500, floor: 1_000_000_000_000 };

export function risksOf({ capped, held, fixed, rate, floor }: Backing): Risk[] {
  const assets = new Set([...capped, ...held]);
  const risks: Risk[] = [];
  if (fixed.some((asset) => assets.has(asset))) risks.push("fixed price");
  if (rate > DEFAULT_LIMIT.rate || floor > DEFAULT_LIMIT.floor) risks.push("mint limit");
  return assets.size > 1 ? risks : [];
}

/** The backing after a proposal's message, which may be malformed. An unrelated one returns the same object. */
export function afterMessage(network: Network, backing: Backing, message: unknown): Backing {
  const nameOf = (address: unknown) =>
    typeof address === "string" && network.contractAt(address.toLowerCase());
  const call = at(message, "wasm", "execute");
  const [name, fields] = decoded(at(call, "msg"));
  const action = `${nameOf(at(call, "contract_addr"))} ${name}`;
  const toggled = (keys: string[], isMember: boolean) => {
    const key = keyOf(at(fields, "asset"));
    return key === undefined ? keys : [...keys.filter((each) => each !== key), ...(isMember ? [key] : [])];
  };
  const cap = numberAt(fields, "cap");
  if (["treasury register_asset", "treasury update_asset"].includes(action) && cap !== undefined)
    return { ...backing, capped: toggled(backing.capped, cap > 0) };
  if (["oracle set_source", "oracle remove_source"].includes(action))
    return { ...backing, fixed: toggled(backing.fixed, at(fields, "source", "fixed") !== undefined) };
  const limit = at(fields, "params", "mint_limit");
  const patches = action === "governance patch_params" && nameOf(at(fields, "contract")) === "treasury";
  if (limit === undefined || !(patches || action === "treasury update_params")) return backing;
  return {
    ...backing,
    rate: numberAt(limit, "rate") ?? backing.rate,
    floor: numberAt(limit, "floor") ?? backing.floor,
  };
}

const at = (value: unknown, ...path: string[]) =>
  path.reduce((inner, name) => (isObject(inner) ? inner[name] : undefined), value);

function numberAt(value: unknown, name: string): number | undefined {
  const found = at(value, name);
  return typeof found === "string" || typeof found === "number" ? Number(found) : undefined;
}

function keyOf(asset: unknown): string | undefined {
  const [native, cw20] = [at(asset, "native"), at(asset, "cw20")];
  if (typeof native === "string") return assetKey({ native });
  return typeof cw20 === "string" ? assetKey({ cw20 }) : undefined;
}

function decoded(base64: unknown): [name?: string, fields?: unknown] {
  try {
    return Object.entries(decodeMessage(String(base64)) ?? {})[0] ?? [];
  } catch {
    return [];
  }
}
