// Estimates how much of a refused trade fits within the treasury's limits.

import type { AssetAmount } from "../amount.js";
import type { Asset } from "../network.js";
import type { Refusal } from "../refusal.js";
import { dollarValue, type Prices } from "../value/prices.js";

/** Limits on a figure that is proportional to the amount. */
const BUDGETS = ["mint_limit", "class_limit", "epoch_budget", "day_budget", "exit_budget", "reserve_short"];
const DIGITS = 6;

/** The next amount to try in place of `tried`, rounded down to six digits. It is 0 if a smaller one cannot help. */
export function withinLimit(prices: Prices, pay: Asset, tried: AssetAmount, refusal: Refusal): bigint {
  const isBudget = BUDGETS.includes(refusal.code);
  if (!isBudget && refusal.code !== "asset_cap" && refusal.code !== "supply_cap") return 0n;
  const over = BigInt(refusal.value) - BigInt(refusal.limit);
  // A cap limits a total, so its excess is compared with the trade in dollars.
  const whole = isBudget ? BigInt(refusal.value) : dollarValue(prices, tried);
  const excess = refusal.code === "asset_cap" ? dollarValue(prices, { asset: pay, amount: over }) : over;
  if (!whole || excess === undefined || excess >= whole) return 0n;
  const digits = `${(tried.amount * (whole - excess)) / whole}`;
  return BigInt(digits.slice(0, DIGITS).padEnd(digits.length, "0"));
}
