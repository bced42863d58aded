// The package's loan health, as figures and warnings.

import { type Asset, type LastPrices, type LoanHealth, loanHealth } from "mars-sdk";
import type { CollateralTerms, Loan, LoanResponse } from "mars-sdk/schema/fixed-income";
import { t } from "../i18n";
import { format, formatPrice, inDollars, percent, roundUp, UNKNOWN } from "../money/amount";
import { formatTime } from "../money/time";
import type { Fact, Outcome } from "./exchange";

const BPS = 10_000n;
/** A borrower is reminded this many seconds before maturity. */
const DUE_SOON = 7 * 86_400;

/** An asset as collateral for one maturity. `current` is the loan that it already secures. */
export type Collateral = { asset: Asset; terms: CollateralTerms; prices: LastPrices; current?: LoanResponse };

/** What is due for `loan`, which is the `current` one after a change. */
export function withLateFee(current: LoanResponse | undefined, { debt }: Loan): bigint {
  const face = BigInt(current?.loan.debt ?? 0);
  return current && face > 0n ? roundUp(BigInt(debt) * BigInt(current.due), face) / face : BigInt(debt);
}

/** Late fees count as debt, as they do in a liquidation. */
export const healthOf = ({ asset, terms, prices, current }: Collateral, loan: Loan): LoanHealth =>
  loanHealth(prices, asset, terms, { ...loan, debt: String(withLateFee(current, loan)) });

/** A price in units of 10^-18 dollars. */
export const dollars = (price: bigint | undefined): string =>
  price === undefined ? UNKNOWN : inDollars(price < 10n ** 19n ? formatPrice(price) : format(price, 18));

export const formatHealth = (health: bigint | undefined): string =>
  health === undefined ? UNKNOWN : format(health, 4);

/** The price that a loan's health is based on. */
export function priceFact({ asset: { key, symbol }, prices }: Collateral): Fact {
  const price = prices.get(key);
  if (price?.fixed) return { name: t("Assumed price of {symbol}", { symbol }), value: dollars(price.low) };
  return {
    name: price?.stale ? t("Last price of {symbol}", { symbol }) : t("Price of {symbol}", { symbol }),
    value: dollars(price?.low),
  };
}

/** What an action does to a loan, given the loan `after` it and what it adds to the collateral and the debt. */
export function loanFacts(collateral: Collateral, after: Loan, locked: bigint, debt: bigint): Fact[] {
  const before = {
    collateral: String(BigInt(after.collateral) - locked),
    debt: String(BigInt(after.debt) - debt),
  };
  const change = (show: (health: LoanHealth) => string) =>
    (before.debt === "0" ? [after] : [before, after])
      .map((loan) => (loan.debt === "0" ? t("No debt") : show(healthOf(collateral, loan))))
      .join(" → ");
  return [
    { name: t("Health (liquidated below 1)"), value: change(({ health }) => formatHealth(health)) },
    {
      name: t("{symbol} liquidation price", { symbol: collateral.asset.symbol }),
      value: change(({ liquidationPrice }) => dollars(liquidationPrice)),
    },
    priceFact(collateral),
  ];
}

/** The fall in price that takes a health to 1. */
const margin = (health: bigint): string => percent(((health - BPS) * BPS) / health);

/** For an action that leaves a loan at risk. It never blocks, because the action may be a rescue. */
export function healthWarning(collateral: Collateral, after: Loan): Outcome["warning"] {
  const { risk, health } = healthOf(collateral, after);
  if (risk === "below")
    return { text: t("After this, your health is still below 1, so you risk liquidation."), severe: false };
  if (risk !== "near" || health === undefined) return undefined;
  return {
    text: t("After this, your loan can be liquidated if {symbol} falls by {percent}.", {
      symbol: collateral.asset.symbol,
      percent: margin(health),
    }),
    severe: false,
  };
}

/** With an `urgent` alert, waiting can cost the borrower money. */
export type Alert = { text: string; urgent: boolean };

export function priceAlert(collateral: Collateral, loan: Loan): Alert | undefined {
  const { risk, health, status } = healthOf(collateral, loan);
  const { key, symbol } = collateral.asset;
  if (risk === "safe") return undefined;
  if (risk === "unknown" || health === undefined) {
    const text = collateral.prices.get(key)?.fixed
      ? t("The assumed price of {symbol} is paused. Compare this loan's liquidation price with the market.", {
          symbol,
        })
      : t(
          "{symbol} has no current price, so this loan may be at risk. Compare its liquidation price with the market.",
          { symbol },
        );
    return { text, urgent: false };
  }
  const danger =
    risk === "near"
      ? t("This loan can be liquidated if {symbol} falls by {percent}.", { symbol, percent: margin(health) })
      : status === "current"
        ? t("{symbol} is below your liquidation price. This loan can be liquidated at any moment.", {
            symbol,
          })
        : t(
            "{symbol} was last reported below your liquidation price. This loan can be liquidated as soon as the oracle accepts such a price.",
            { symbol },
          );
  return { text: `${danger} ${t("Add collateral, or repay.")}`, urgent: true };
}

export function dateAlert(
  { loan, late_after }: LoanResponse,
  maturity: number,
  now: number,
): Alert | undefined {
  if (loan.debt === "0" || now <= maturity - DUE_SOON) return undefined;
  const time = formatTime(maturity, now);
  if (now < maturity)
    return { text: t("This loan is due on {time}. Repay or extend it.", { time }), urgent: false };
  const consequence =
    late_after == null
      ? t("Its grace period starts when the recovery ends, but lenders can foreclose after 30 days.")
      : now <= late_after
        ? t("From {time}, your loan can be liquidated.", { time: formatTime(late_after, now) })
        : t("It can be liquidated whatever its health, and late fees accrue until you repay.");
  return { text: `${t("This loan was due on {time}.", { time })} ${consequence}`, urgent: true };
}
