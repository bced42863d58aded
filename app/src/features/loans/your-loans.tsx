import "../../ui/look/loans.css";

import { Suspense, useState } from "preact/compat";
import { t } from "../../i18n";
import { lazy } from "../../ui/lazy";
import { Sheet } from "../../ui/sheet";
import { Answer } from "../figures/answer";
import { ActionStatus } from "../forms/lazy-action";
import { Liquidations } from "./liquidations";
import { ACTIONS, type Action, LoanCard, type Position } from "./loan-card";
import { useLoanPositions } from "./use-loan-positions";

const LoanForm = lazy(() => import("./loan-form"));

const PLACE = "loans";
const keyOf = ({ market, collateral }: Position): string => `${market.date} ${collateral.asset.key}`;

/** The account's loans, those in danger first. Shows nothing to an account that has none. */
export function YourLoans({ address }: { address: string }) {
  const loans = useLoanPositions(address);
  const [open, setOpen] = useState<{ key: string; action: Action; known: string[] }>();
  // Loans are read one by one, so one that is being extended could appear under both of its dates.
  const positions = (loans.value ?? []).filter((each) => open?.known.includes(keyOf(each)) ?? true);
  const chosen = positions.find((each) => keyOf(each) === open?.key);
  // The loan was closed, and a new one with the same key must not reopen its form.
  if (open && !chosen) setOpen(undefined);
  return (
    <div className="stack loans">
      {(positions.length > 0 || loans.error !== undefined) && (
        <section className="stack">
          <h2>{t("Your loans")}</h2>
          <Answer of={loans}>
            {() => (
              <ul className="stack">
                {positions.map((each) => (
                  <LoanCard
                    key={keyOf(each)}
                    of={each}
                    act={(action) => setOpen({ key: keyOf(each), action, known: positions.map(keyOf) })}
                  />
                ))}
              </ul>
            )}
          </Answer>
        </section>
      )}
      <Liquidations borrower={address} />
      {!open && <ActionStatus place={PLACE} />}
      {open && chosen && (
        <Sheet title={ACTIONS[open.action]} close={() => setOpen(undefined)}>
          <Suspense fallback={<div className="wait page-wait" role="status" aria-label={t("Loading")} />}>
            <LoanForm of={chosen} action={open.action} place={PLACE} />
          </Suspense>
        </Sheet>
      )}
    </div>
  );
}
