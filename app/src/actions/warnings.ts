// Losses that the contracts allow, and that their quotes do not show.

import { t } from "../i18n";
import type { Outcome } from "./exchange";
import { usdm } from "./notes";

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
