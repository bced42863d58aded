// Amounts are whole numbers of base units, never floats.

import type { Asset } from "./network.js";

/** An amount of an asset, in base units. */
export type AssetAmount = { asset: Asset; amount: bigint };

/** Base units of a plain decimal such as `"12.5"`. Rejects signs, separators and excess decimals. */
export function parseUnits(text: string, decimals: number): bigint {
  const [, whole, part = ""] = /^(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  if (whole === undefined || part.length > decimals) {
    throw new RangeError(`"${text}" is not a number like 12.5 with at most ${decimals} decimals`);
  }
  return BigInt(whole + part.padEnd(decimals, "0"));
}

/** Base units as a plain decimal with all its digits: `"12.5"`. */
export function formatUnits(units: bigint, decimals: number): string {
  if (units < 0n) return `-${formatUnits(-units, decimals)}`;
  const one = 10n ** BigInt(decimals);
  const part = (units % one).toString().padStart(decimals, "0").replace(/0+$/, "");
  return part === "" ? `${units / one}` : `${units / one}.${part}`;
}

/** `"12.5 USDM"`, which `Network.amount` reads. */
export const showAmount = ({ asset, amount }: AssetAmount): string =>
  `${formatUnits(amount, asset.decimals)} ${asset.symbol}`;

/** The minimum to accept, with a slippage tolerance in basis points. */
export const minOut = (amount: bigint, tolerance: bigint): bigint => amount - (amount * tolerance) / 10_000n;

/** The maximum to pay, with a slippage tolerance in basis points; rounded up. */
export const maxIn = (amount: bigint, tolerance: bigint): bigint =>
  amount + (amount * tolerance + 9_999n) / 10_000n;
