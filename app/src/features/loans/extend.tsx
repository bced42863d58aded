import { allDates } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { useEffect, useState } from "preact/compat";
import { explain } from "../../actions/explain";
import { extend } from "../../actions/loan";
import { t } from "../../i18n";
import { formatDate } from "../../money/time";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { Problem } from "../../ui/problem";
import { Row } from "../../ui/row";
import { Tabs } from "../../ui/tabs";
import { Answer } from "../figures/answer";
import { ActionButton } from "../forms/action-button";
import { useConsent, Warning } from "../forms/warning";
import type { Position } from "./loan-card";
import { useCollateral } from "./use-collateral";

type Props = { of: Position; place: string };

/** Moves a loan to a later maturity, which repays the old debt with a new one. */
export function Extend({ of, place }: Props) {
  const { network, transactions } = useApp();
  const now = useNow();
  const [chosen, choose] = useState("");
  useEffect(() => transactions.clear(place), [transactions, place]);
  return (
    <Answer of={useAnswer(allDates(network))}>
      {({ dates }) => {
        const later = dates.filter(({ date }) => date > Math.max(of.market.date, now));
        const to =
          later.find(({ date }) => String(date) === chosen) ??
          later.find(({ closed }) => !closed) ??
          later[0];
        if (to === undefined)
          return (
            <p>
              {t("No later maturity is open yet, so this loan cannot be extended.")}{" "}
              {t("The first liquidity provider opens one.")}
            </p>
          );
        const names = Object.fromEntries(later.map(({ date }) => [date, formatDate(date, now)]));
        return (
          <div className="stack">
            {later.length > 1 && (
              <Tabs name={t("Maturity")} of={names} chosen={String(to.date)} choose={choose} />
            )}
            <Offer key={to.date} of={of} to={to} place={place} />
          </div>
        );
      }}
    </Answer>
  );
}

function Offer({ of: { market, owed, collateral }, to, place }: Props & { to: DateResponse }) {
  const { network } = useApp();
  const now = useNow();
  // Each maturity has its own terms. If it no longer accepts the asset, the contract says so.
  const next = useCollateral(to.terms).value?.find(({ asset }) => asset.key === collateral.asset.key);
  const answer = useAnswer(extend(network, next ?? collateral, owed, market, to, now));
  const { outcome, refusal } = answer.value ?? {};
  const [agreed, agree] = useConsent(outcome?.warning);
  // Once the loan has moved, there is none to move.
  const refused = refusal && refusal.code !== "not_found" && explain(refusal, now, "fixed-income");
  return (
    <Answer of={answer}>
      {() => (
        <>
          {refused && <Problem of={refused} />}
          {outcome && (
            <dl className="facts-list">
              {outcome.facts.map(({ name, value }) => (
                <Row key={name} name={name} value={value} />
              ))}
            </dl>
          )}
          <Warning of={outcome ?? {}} verb={t("Extend")} agreed={agreed} agree={agree} />
          <ActionButton
            place={place}
            disabled={!agreed}
            consented={agreed}
            review={outcome}
            calls={outcome?.calls ?? []}
          >
            {t("Extend to {date}", { date: formatDate(to.date, now) })}
          </ActionButton>
        </>
      )}
    </Answer>
  );
}
