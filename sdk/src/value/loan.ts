// How far a loan is from liquidation.

import type { Asset } from "../network.js";
import type { CollateralEntry, CollateralTerms, Loan, Params } from "../schema/fixed-income.js";
import type { LastPrices, PriceStatus } from "./prices.js";

export type LoanHealth = {
  /** The collateral at the lowest last report, in µUSD. Undefined without a price. */
  value: bigint | undefined;
  /** That report ÷ the liquidation price, in basis points, rounded down. Undefined without a price or a debt. */
  health: bigint | undefined;
  /** Of a whole token, in 10^-18 USD, rounded down. Undefined without collateral or a debt. */
  liquidationPrice: bigint | undefined;
  /**
   * - `near`: a fall of a fifth liquidates the loan.
   * - `below`: the reports are below the liquidation price. A pause or the speed limit only delays the liquidation.
   * - `unknown`: there is no price, or the loan looks safe at one that is stale or paused.
   */
  risk: "safe" | "near" | "below" | "unknown";
  status: PriceStatus;
};

const BPS = 10_000n;
const NEAR = 12_500n;

/** The terms for an asset's class. `params` are those of the loan's maturity. */
export const collateralTerms = (
  { levels }: Params,
  { level }: CollateralEntry,
): CollateralTerms | undefined => levels[["stable", "gold", "layer_one"].indexOf(level)];

/**
 * Values a loan at the last reported prices. For a late loan, pass its `due` as the debt. Anyone can then
 * liquidate it, whatever its health.
 */
export function loanHealth(prices: LastPrices, asset: Asset, terms: CollateralTerms, loan: Loan): LoanHealth {
  const price = prices.get(asset.key);
  const [collateral, debt, line] = [BigInt(loan.collateral), BigInt(loan.debt), BigInt(terms.line)];
  const scale = 10n ** BigInt(12 + (price ?? asset).decimals);
  const value = price && (collateral * price.low) / scale;
  const status = price?.status ?? "unknown";
  if (debt === 0n) return { value, health: undefined, liquidationPrice: undefined, risk: "safe", status };
  const liquidationPrice = collateral * line > 0n ? (debt * BPS * scale) / (collateral * line) : undefined;
  if (value === undefined) return { value, health: undefined, liquidationPrice, risk: "unknown", status };
  const health = (value * line) / debt;
  const risk = health < BPS ? "below" : health < NEAR ? "near" : price?.stale ? "unknown" : "safe";
  return { value, health, liquidationPrice, risk, status };
}
