import type { DayResponse } from "mars-sdk/schema/incentives";
import { useState } from "preact/compat";
import { rewardClaim } from "../../actions/claim";

import { explain } from "../../actions/explain";
import { rich, t } from "../../i18n";
import { dateLocale } from "../../i18n/language";
import { format, inDollars } from "../../money/amount";
import { useAccount, useAnswers, useApp, useNow, useSteadyAnswers } from "../../state/hooks";
import { Answer, together } from "../figures/answer";
import { ActionButton, ActionStatus } from "../forms/action-button";

const DAY = 86_400;
/** Days that one claim collects. */
const MAX_DAYS = 31;

const date = new Intl.DateTimeFormat(dateLocale, { day: "numeric", month: "short", timeZone: "UTC" });
const dollars = (amount: string) => inDollars(format(BigInt(amount), 6));

/** What the trades of this account earned, day by day. */
export function TradeRewards() {
  const { network } = useApp();
  const account = useAccount()?.address;
  const today = Math.floor(useNow() / DAY);
  const [pages, setPages] = useState(1);
  const past = Array.from({ length: pages }, (_, page) =>
    Array.from({ length: MAX_DAYS }, (_, at) => today - 1 - page * MAX_DAYS - at),
  );
  const answers = useSteadyAnswers(
    account === undefined || today === 0
      ? []
      : [[today], ...past].map((days) => network.query("incentives", { days: { account, days } })),
  );
  return (
    <section className="stack">
      <h2>{t("Trades")}</h2>
      <p className="dim">{t("A trade counts if it pays out a dollar stablecoin in a rewarded pool.")}</p>
      {account === undefined ? (
        <p className="dim">{t("Connect a wallet to see what your trades earned.")}</p>
      ) : (
        <Answer of={answers.length > 0 ? together(...answers) : {}}>
          {([now, ...earlier]) => (
            <>
              <p className="dim">
                {t("Eligible fees today: {amount}. You can claim the rewards tomorrow.", {
                  amount: dollars(now?.days[0]?.own_fees ?? "0"),
                })}
              </p>
              <Days account={account} past={earlier.flatMap(({ days }) => days)} />
              <button type="button" className="button quiet" onClick={() => setPages(pages + 1)}>
                {t("Show older")}
              </button>
            </>
          )}
        </Answer>
      )}
      <ActionStatus place="trades" />
    </section>
  );
}

function Days({ account, past }: { account: string; past: DayResponse[] }) {
  const { network } = useApp();
  const now = useNow();
  const days = past.filter((day) => day.own_fees !== "0");
  const open = days.filter((day) => !day.claimed);
  // Day by day, because one that gives nothing would refuse the claim of all.
  const claims = useAnswers(
    open.map(({ day }) =>
      network.query("incentives", { simulate_claim_trades: { address: account, days: [day] } }),
    ),
  );
  if (days.length === 0)
    return (
      <div className="empty">
        {t("No trades that earn rewards in the last {count} days.", { count: past.length })}
      </div>
    );

  const rewards = new Map(open.map(({ day }, at) => [day, claims[at]?.value]));
  const earned = (day: DayResponse) => {
    if (day.claimed) {
      const grant = BigInt(day.grant ?? 0);
      return t("{amount} XMS, claimed", {
        amount: format((grant * BigInt(day.own_fees)) / BigInt(day.fees), 6),
      });
    }
    const { receipt, refusal } = rewards.get(day.day) ?? {};
    if (receipt) return `${format(BigInt(receipt.amount), 6)} XMS`;
    return refusal ? explain(refusal, now).problem : "…";
  };
  const ready = open
    .filter(({ day }) => rewards.get(day)?.receipt)
    .map(({ day }) => day)
    .slice(0, MAX_DAYS);
  const sum = ready.reduce((all, day) => all + BigInt(rewards.get(day)?.receipt?.amount ?? 0), 0n);
  return (
    <>
      <ul className="parts">
        {days.map((day) => (
          <li key={day.day}>
            <span>
              {rich("<b>{date}</b> {amount} of fees", {
                date: date.format(day.day * DAY * 1000),
                amount: dollars(day.own_fees),
              })}
            </span>
            <span>{earned(day)}</span>
          </li>
        ))}
      </ul>
      {sum > 0n && (
        <ActionButton
          place="trades"
          statusElsewhere
          quiet
          review={rewardClaim(network, sum)}
          calls={[{ contract: network.address("incentives"), msg: { claim_trades: { days: ready } } }]}
        >
          {t("Claim {amount} XMS", { amount: format(sum, 6) })}
        </ActionButton>
      )}
    </>
  );
}
