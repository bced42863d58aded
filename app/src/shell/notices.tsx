import { useDeferredValue } from "react";
import { TransactionStatus } from "../features/forms/transaction-status";
import { t } from "../i18n";
import { useApp, useStore } from "../state/hooks";
import { seen } from "../state/seen";
import { Icon } from "../ui/marks";
import type { Progress } from "../wallet/transactions";

/** Transactions whose form is no longer on screen, with their progress and results. */
export default function Notices() {
  const { transactions } = useApp();
  const all = useStore(transactions.watch, () => transactions.all());
  // Deferred, so that a form which shows a step itself can say so first.
  const steps = [...useDeferredValue(all)].filter(([place, step]) => all.get(place) === step);
  return (
    <aside className="notices" aria-label={t("Your transactions")}>
      {steps.map(([place, step]) => (
        <Notice key={place} step={step} />
      ))}
    </aside>
  );
}

function Notice({ step }: { step: Progress }) {
  if (useStore(seen.watch, () => seen.has(step))) return null;
  return (
    <div className="notice">
      <TransactionStatus step={step} />
      <button type="button" className="round" aria-label={t("Dismiss")} onClick={() => seen.dismiss(step)}>
        <Icon name="close" />
      </button>
    </div>
  );
}
