// Losses that the contracts allow, and that their quotes do not show.

import type { Market } from "mars-sdk/schema/oracle";
import { t } from "../i18n";
import { formatPrice, max, parseDecimal, percent } from "../money/amount";
import type { Outcome } from "./exchange";
import { usdm } from "./notes";

/** In percent. Fees and a lagging average explain this much. */
const MAX_PREMIUM = 102n;
/** In basis points. A smaller gap may be noise in the reports. */
const MIN_COVERAGE = 9_900n;

export function redemptionWarning({ mint, twap_24h }: Pick<Market, "mint" | "twap_24h">): Outcome["warning"] {
  if (parseDecimal(twap_24h) * 100n <= parseDecimal(mint) * MAX_PREMIUM) return undefined;
  return {
    text: t(
      "XMS has fallen to {now}, but redemptions still value it higher, and the queue can take a day or longer. An exit pays the treasury's assets at once.",
      { now: `$${formatPrice(mint)}` },
    ),
    severe: false,
  };
}

export function coverageWarning(coverage: bigint): Outcome["warning"] {
  if (coverage >= MIN_COVERAGE) return undefined;
  return {
    text: t(
      "At the last reported prices, the treasury's assets cover only {percent} of USDM, so an exit may return less than you pay.",
      { percent: percent(coverage) },
    ),
    severe: false,
  };
}

/** The debt that collateral does not cover. A `value` is undefined if the collateral has no price. */
export const badDebt = (loans: { debt: bigint; value: bigint | undefined }[]) =>
  loans.reduce((sum, { debt, value = debt }) => sum + max(debt - value, 0n), 0n);

export function badDebtWarning(amount: bigint): Outcome["warning"] {
  if (amount === 0n) return undefined;
  return {
    text: t(
      "Insolvent loans of this maturity owe {amount} more than their collateral is worth. You would share whatever the loss reserve does not cover.",
      { amount: usdm(amount) },
    ),
    severe: true,
  };
}
