// How far a loan is from liquidation.

import type { Asset } from "mars-sdk";
import type { CollateralEntry, CollateralTerms, Loan, Params } from "mars-sdk/schema/fixed-income";
import { t } from "../i18n";
import { format, formatPrice, UNKNOWN } from "../money/amount";
import type { Fact } from "./exchange";

const ONE = 10n ** 18n;
const BPS = 10_000n;

/** Collateral with its price in units of 10^-18 dollars. */
export type Priced = { asset: Asset; terms: CollateralTerms; price: bigint; open: boolean };

export const termsOf = ({ levels }: Params, { level }: CollateralEntry): CollateralTerms | undefined =>
  levels[["stable", "gold", "layer_one"].indexOf(level)];

/** uusdm that an amount of collateral is worth. */
export const worth = ({ asset, price }: Priced, amount: bigint) =>
  (amount * price) / 10n ** BigInt(asset.decimals) / 10n ** 12n;

/** The price below which the collateral of a loan can be sold, in units of 10^-18 dollars. */
export function salePrice({ asset, terms }: Priced, { collateral, debt }: Loan): bigint {
  if (collateral === "0") return 0n;
  const value = (BigInt(debt) * BPS) / BigInt(terms.line);
  return (value * 10n ** BigInt(asset.decimals) * 10n ** 12n) / BigInt(collateral);
}

/** A price in units of 10^-18 dollars. */
export const dollars = (price: bigint) => `$${price < 10n * ONE ? formatPrice(price) : format(price, 18)}`;

/** The collateral's price as a multiple of the liquidation price, in hundredths. Undefined without a debt or a price. */
export function healthOf(priced: Priced, { collateral, debt }: Loan): bigint | undefined {
  if (debt === "0" || priced.price === 0n) return undefined;
  return (worth(priced, BigInt(collateral)) * BigInt(priced.terms.line)) / BigInt(debt) / 100n;
}

/** Below this health, a fall of a fifth liquidates the loan. */
export const RISKY = 125n;

/** What an action does to a loan, given the loan `after` it and what it adds to the collateral and the debt. */
export function loanFacts(priced: Priced, after: Loan, collateral: bigint, debt: bigint): Fact[] {
  const before = {
    collateral: String(BigInt(after.collateral) - collateral),
    debt: String(BigInt(after.debt) - debt),
  };
  const change = (show: (loan: Loan) => string) =>
    (before.debt === "0" ? [after] : [before, after])
      .map((loan) => (loan.debt === "0" ? t("No debt") : show(loan)))
      .join(" → ");
  const {
    asset: { symbol },
    price,
  } = priced;
  return [
    {
      name: t("Health (liquidated below 1)"),
      value: change((loan) => (price > 0n ? format(healthOf(priced, loan) ?? 0n, 2) : UNKNOWN)),
    },
    {
      name: t("{symbol} liquidation price", { symbol }),
      value: change((loan) => dollars(salePrice(priced, loan))),
    },
    { name: t("Price of {symbol}", { symbol }), value: price > 0n ? dollars(price) : UNKNOWN },
  ];
}
