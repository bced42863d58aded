// Losses that the contracts allow, and that their quotes do not show.

import { t } from "../i18n";
import { max } from "../money/amount";
import type { Outcome } from "./exchange";
import { usdm } from "./notes";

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
