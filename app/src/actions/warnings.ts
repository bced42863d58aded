// Losses that the contracts allow, and that their quotes do not show.

import { t } from "../i18n";
import type { Outcome } from "./exchange";
import { usdm } from "./preview";

/** The loss reserve, and the bad debt of other maturities, which it may cover first. */
export type Reserve = { amount: bigint; elsewhere: bigint };

/**
 * The warning for a new lender. It needs consent if the loss `reserve` may not cover the `bad` debt. Debt that was
 * left `unread` counts as bad, or an insolvent borrower could hide behind dust.
 */
export function badDebtWarning(bad: bigint, reserve: Reserve | undefined, unread = 0n): Outcome["warning"] {
  if (bad + unread === 0n) return undefined;
  const text = [
    bad > 0n &&
      t(
        "Insolvent loans of this maturity owe {amount} more than their collateral would fetch. You would share whatever the loss reserve does not cover.",
        { amount: usdm.debt(bad) },
      ),
    unread > 0n &&
      t(
        "This maturity has too many loans to check them all. The unchecked ones owe {amount}, which may be bad debt that you would share.",
        { amount: usdm.debt(unread) },
      ),
    reserve !== undefined && t("The loss reserve holds {amount}.", { amount: usdm.balance(reserve.amount) }),
    reserve?.elsewhere &&
      t("Other maturities may first take {amount} from it.", { amount: usdm.debt(reserve.elsewhere) }),
  ];
  const left = reserve ? reserve.amount - reserve.elsewhere : 0n;
  return { text: text.filter(Boolean).join(" "), severe: bad + unread > left };
}
