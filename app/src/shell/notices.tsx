import { useEffect, useState } from "preact/compat";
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
  // One render behind, so that a form which shows a step itself can say so first.
  const [earlier, catchUp] = useState<typeof all>(new Map());
  useEffect(() => catchUp(all), [all]);
  const steps = [...earlier].filter(([place, step]) => all.get(place) === step);
  return (
    <aside className="notices" aria-label={t("Your transactions")}>
      {steps.map(([place, step]) => (
        <Notice key={place} step={step} />
      ))}
    </aside>
  );
}

/** How long a success stays on screen, in milliseconds. A failure stays until it is dismissed. */
const SHOWN_FOR = 6_000;

function Notice({ step }: { step: Progress }) {
  const [held, hold] = useState(false);
  useEffect(() => {
    if (step.stage !== "done" || held) return;
    const timer = setTimeout(() => document.hidden || seen.dismiss(step), SHOWN_FOR);
    return () => clearTimeout(timer);
  }, [step, held]);
  if (useStore(seen.watch, () => seen.has(step))) return null;
  return (
    <div
      className="notice"
      onPointerEnter={() => hold(true)}
      onPointerLeave={() => hold(false)}
      onFocusCapture={() => hold(true)}
    >
      <TransactionStatus step={step} />
      <button type="button" className="round" aria-label={t("Dismiss")} onClick={() => seen.dismiss(step)}>
        <Icon name="close" />
      </button>
    </div>
  );
}
