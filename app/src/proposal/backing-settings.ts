// Settings that leave the backing or the XMS reserve exposed to a wrong price.

import { assetKey } from "mars-sdk";
import { max, parseDecimal } from "../money/amount";
import { at, isObject, listAt } from "./json";
import type { Call } from "./read";
import { assetIn } from "./values";

/** Assets are given by their keys. `rate` and `floor` are those of the daily mint limit. */
export type Backing = {
  capped: string[];
  held: string[];
  fixed: string[];
  rate: bigint;
  floor: bigint;
  /** Undefined if it could not be read. `perUsdm` is in 10^-18 XMS. */
  reserve?: { amount: bigint; limits: { perDay: bigint; perUsdm: bigint } | undefined } | undefined;
};

export type Risk =
  | { name: "fixed price" | "mint limit" | "no limits"; figure: string }
  | { name: "outflow" | "mint rate" | "exit limit"; figure: bigint };

const MILLION_USDM = 1_000_000_000_000n;
const DEFAULT_LIMIT = { rate: 500n, floor: MILLION_USDM };

export function risksOf({ capped, held, fixed, rate, floor, reserve }: Backing): Risk[] {
  const assets = [...new Set([...capped, ...held])].sort();
  const pegged = assets.filter((asset) => fixed.includes(asset));
  const risks: Risk[] = [];
  if (assets.length > 1 && pegged.length > 0)
    risks.push({ name: "fixed price", figure: `${pegged} ${assets}` });
  if (assets.length > 1 && (rate > DEFAULT_LIMIT.rate || floor > DEFAULT_LIMIT.floor))
    risks.push({ name: "mint limit", figure: `${rate} ${floor} ${assets}` });
  if (reserve === undefined) return risks;
  if (reserve.limits === undefined) return [...risks, { name: "no limits", figure: "" }];

  const { perDay, perUsdm } = reserve.limits;
  const paidFor = (usdm: bigint) => (perUsdm * usdm) / 10n ** 18n;
  // An exit pays XMS only for a shortfall, which no feeder can fake while all prices are fixed.
  const exitsCount = pegged.length < assets.length;
  const outflow = perDay + (exitsCount ? paidFor(floor) : 0n);
  if (outflow * 100n > reserve.amount) risks.push({ name: "outflow", figure: outflow });
  if (exitsCount && rate > 0n && perUsdm > 0n) risks.push({ name: "mint rate", figure: rate });
  if (!exitsCount && paidFor(MILLION_USDM) > reserve.amount)
    risks.push({ name: "exit limit", figure: perUsdm });
  return risks;
}

/** All risks after a proposal, unless it leaves them and their figures as they were. */
export function risksOfChange(before: Backing, after: Backing): Risk[] {
  const summary = (backing: Backing) => String(risksOf(backing).map(({ name, figure }) => name + figure));
  return summary(before) === summary(after) ? [] : risksOf(after);
}

export type Effect = (backing: Backing) => Backing;

/** What a call, which may be malformed, does to the backing; undefined if it is unrelated. */
export function effectOf({ contract, message }: Call): Effect | undefined {
  const [name, fields] = Object.entries(isObject(message) ? message : {})[0] ?? [];
  switch (`${contract} ${name}`) {
    case "treasury register_asset":
    case "treasury update_asset":
      return (backing) => withCap(backing, fields);
    case "oracle set_source":
    case "oracle remove_source": {
      const isFixed = at(fields, "source", "fixed") !== undefined;
      return (backing) => ({ ...backing, fixed: toggled(backing.fixed, at(fields, "asset"), isFixed) });
    }
    case "treasury update_params": {
      const limit = at(fields, "params", "mint_limit");
      if (limit === undefined) return undefined;
      return (backing) => withMintLimit(backing, at(limit, "rate"), at(limit, "floor"));
    }
    case "treasury lower_limits": {
      const limits = at(fields, "limits");
      const [rate, floor] = [at(limits, "mint_rate"), at(limits, "mint_floor")];
      return (backing) => listAt(limits, "asset_caps").reduce(withCap, withMintLimit(backing, rate, floor));
    }
    case "treasury set_reserve_limits": {
      const [perDay, perUsdm] = [integer(at(fields, "per_day")), at(fields, "per_usdm")];
      if (perDay === undefined || typeof perUsdm !== "string") return undefined;
      const limits = { perDay, perUsdm: parseDecimal(perUsdm) };
      return ({ reserve, ...rest }) => ({ ...rest, reserve: reserve && { ...reserve, limits } });
    }
    case "treasury withdraw_reserve": {
      const taken = integer(at(fields, "amount")) ?? 0n;
      return ({ reserve, ...rest }) => ({
        ...rest,
        reserve: reserve && { ...reserve, amount: max(0n, reserve.amount - taken) },
      });
    }
  }
  return undefined;
}

const integer = (value: unknown) =>
  typeof value !== "object" && /^\d+$/.test(String(value)) ? BigInt(String(value)) : undefined;

const withMintLimit = (backing: Backing, rate: unknown, floor: unknown): Backing => ({
  ...backing,
  rate: integer(rate) ?? backing.rate,
  floor: integer(floor) ?? backing.floor,
});

function withCap(backing: Backing, fields: unknown): Backing {
  const cap = integer(at(fields, "cap"));
  if (cap === undefined) return backing;
  return { ...backing, capped: toggled(backing.capped, at(fields, "asset"), cap > 0n) };
}

function toggled(keys: string[], asset: unknown, isMember: boolean): string[] {
  const id = assetIn(asset);
  if (id === undefined) return keys;
  const others = keys.filter((each) => each !== assetKey(id));
  return isMember ? [...others, assetKey(id)] : others;
}
