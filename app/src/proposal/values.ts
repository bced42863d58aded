// Single values of a message, exactly and with their units.

import type { AssetId, Network } from "mars-sdk";

import table from "../../../packages/mars-types/meanings/units.json";
import { t } from "../i18n";
import { formatCount, formatExact, inDollars, parseDecimal, percent } from "../money/amount";
import { formatExactDuration, formatExactTime } from "../money/time";
import type { EntryUnit } from "./entry";
import { DURATIONS } from "./entry";
import { isObject, type Json } from "./json";
import type { Shape } from "./shapes";
import { quote } from "./text";

/** Names of fields and variants, and positions in lists from 1. */
export type Path = (string | number)[];

/** Where a value stands, which decides its unit. */
export type Place = {
  network: Network;
  /** Name of the contract that reads it; empty for the chain itself. */
  contract: string;
  /** Starts with the name of the message. */
  path: Path;
  /** The object that it is a field of. */
  beside: Json;
};

const UNITS: Record<string, Record<string, string[]>> = table;

/** The longest suffix of the path decides; on a tie, the contract's own. */
function unitAt({ contract, path }: Place): string | undefined {
  const names = path.filter((part) => typeof part === "string");
  const units = [contract, "*"].flatMap((key) => Object.entries(UNITS[key] ?? {}));
  for (const from of names.keys()) {
    const suffix = names.slice(from).join(".");
    const found = units.find(([, suffixes]) => suffixes.includes(suffix));
    if (found) return found[0];
  }
  return undefined;
}

/** The symbol of a decimal that counts whole tokens or dollars. */
export const wholeUnit = (place: Place) => /^whole_(\w+)/.exec(unitAt(place) ?? "")?.[1]?.toUpperCase();

export const formatAsset = (network: Network, id: AssetId) =>
  network.knownAsset(id)?.symbol ??
  ("native" in id
    ? t("the coin {text}", { text: quote(id.native) })
    : t("the token {text}", { text: quote(id.cw20) }));

export function formatCoin(network: Network, amount: bigint, id: AssetId): string {
  const token = "native" in id && network.assets.find(({ coin }) => coin === id.native);
  if (token) return t("{amount} in coins", { amount: formatCoin(network, amount, token.id) });
  const asset = network.knownAsset(id);
  return asset
    ? `${formatExact(amount, asset.decimals)} ${asset.symbol}`
    : t("{count} base units of {asset}", { count: formatCount(amount), asset: formatAsset(network, id) });
}

/** The asset that a field names, directly or by the address of a token. */
export function assetIn(value: unknown): AssetId | undefined {
  const { native, cw20 }: Json = isObject(value) ? value : { cw20: value };
  if (typeof native === "string") return { native };
  return typeof cw20 === "string" ? { cw20 } : undefined;
}

const UNIT_OF_TYPE: Record<string, string> = { Bps: "bps", Timestamp: "nanos", Uint128: "base" };
const NANOS = 1_000_000_000n;

/** The units in which a number can be typed, the largest first. They are the ones in which it is shown. */
export function entryUnits({ type = "", kind }: Shape, place: Place): EntryUnit[] {
  if (kind !== "integer" && type !== "Uint128") return [];
  const unit = unitAt(place) ?? UNIT_OF_TYPE[type] ?? "";
  if (unit === "bps") return [{ name: "%", size: 100n }];
  if (unit === "duration") return DURATIONS;
  if (["usd", "usdm", "xms", "lp", "token"].includes(unit))
    return [{ name: (unit === "token" ? place.contract : unit).toUpperCase(), size: 1_000_000n }];
  const id = unit.startsWith("of:") ? assetIn(place.beside[unit.slice(3)]) : undefined;
  const asset = id && place.network.knownAsset(id);
  if (asset) return [{ name: asset.symbol, size: 10n ** BigInt(asset.decimals) }];
  return type === "Uint128" ? [{ name: t("base units"), size: 1n }] : [];
}

export function formatNumber(value: bigint, { type = "" }: Shape, place: Place): string {
  const unit = unitAt(place) ?? UNIT_OF_TYPE[type] ?? "number";
  switch (unit) {
    case "number":
      return value.toString();
    case "bps":
      return percent(value);
    case "duration":
      return formatExactDuration(Number(value));
    case "time":
      return formatExactTime(Number(value));
    case "nanos":
      return (
        formatExactTime(Number(value / NANOS)) +
        (value % NANOS ? ` ${t("and {value} ns", { value: Number(value % NANOS) })}` : "")
      );
    case "usd":
      return inDollars(formatExact(value, 6));
    case "usdm":
    case "xms":
    case "lp":
    case "token":
      return `${formatExact(value, 6)} ${(unit === "token" ? place.contract : unit).toUpperCase()}`;
  }
  // The amounts next to a swap's route are of its last asset.
  const hop: unknown = Array.isArray(place.beside.route) && place.beside.route.at(-1);
  const asset = assetIn(unit.startsWith("of:") ? place.beside[unit.slice(3)] : isObject(hop) && hop.ask);
  return asset
    ? formatCoin(place.network, value, asset)
    : t("{count} base units", { count: formatCount(value) });
}

export function formatText(network: Network, text: string): string {
  const contract = network.contractAt(text.toLowerCase());
  if (contract !== undefined && text === text.toLowerCase())
    return t("the {contract} contract", { contract });
  if (contract !== undefined && text === text.toUpperCase())
    return t("the {contract} contract, in upper case", { contract });
  return quote(text);
}

/** Integers that are written as strings. */
const BITS: Record<string, number> = { Uint128: 128, Uint64: 64, Timestamp: 64 };
const PATTERNS: Record<string, RegExp> = {
  Decimal: /^\d{1,20}(\.\d{1,18})?$/,
  HexBinary: /^([\da-fA-F]{2})*$/,
  Binary: /^([A-Za-z\d+/]{4})*([A-Za-z\d+/][AQgw](==)?|[A-Za-z\d+/]{2}[AEIMQUYcgkosw048]=?)?$/,
};

/** A number, text or boolean; undefined if it does not have the shape. */
export function formatValue(value: unknown, shape: Shape, place: Place): string | undefined {
  const { kind, type = "", bits = BITS[type] } = shape;
  if (kind === "boolean" && typeof value === "boolean") return value ? t("yes") : t("no");
  if (kind === "integer" ? !Number.isSafeInteger(value) : kind !== "string" || typeof value !== "string")
    return undefined;
  const text = String(value);
  if (bits !== undefined) {
    const fits = /^\d+$/.test(text) && BigInt(text) < 2n ** BigInt(bits);
    return fits ? formatNumber(BigInt(text), shape, place) : undefined;
  }
  if (PATTERNS[type]?.test(text) === false) return undefined;
  if (type !== "Decimal") return formatText(place.network, text);
  const unit = wholeUnit(place);
  return unit ? `${formatExact(parseDecimal(text), 18)} ${unit}` : text;
}
