import { claimTerms } from "../../actions/claim";
import { sellNotes, withdrawTerm } from "../../actions/notes";
import { usdm } from "../../actions/preview";
import { rich, t } from "../../i18n";
import { formatShare } from "../../money/amount";
import { formatDate, formatTime } from "../../money/time";
import { type Lent, lendingOf } from "../../portfolio/holdings";
import { useApp, useNow } from "../../state/hooks";
import { SheetButton } from "../../ui/sheet-button";
import { Answer } from "../figures/answer";
import { ActionButton, ActionStatus } from "../forms/action-button";
import { ExchangeForm } from "../forms/exchange";
import { Foreclosable, Foreclosed } from "./foreclosure";
import { useNotes } from "./use-notes";

/** Seconds after the grace period. */
const FORECLOSE_AFTER = 30 * 86_400;

/** What the account lent and provided, by date, and what it can do about it. */
export function Positions({ address }: { address: string }) {
  const answer = useNotes(address);
  if (answer.value === undefined) return <Answer of={answer}>{() => null}</Answer>;
  if (answer.value.length === 0) return <ActionStatus place="notes" />;
  return (
    <section className="stack">
      <h2>{t("Your lending")}</h2>
      <ActionStatus place="notes" />
      {answer.value.map((position) => (
        <Lending key={position.date.date} of={position} address={address} />
      ))}
    </section>
  );
}

function Lending({ of, address }: { of: Lent; address: string }) {
  const { date: market, notes, units, received } = of;
  const { date, units: all, payout, terms } = market;
  const { network } = useApp();
  const now = useNow();
  const due = now >= date;
  const { lent, collectable, awaited } = lendingOf(of, now);
  const sentences = [
    !due &&
      notes > 0n &&
      rich("<b>You get {amount}</b> on {time}.", { amount: usdm.balance(lent), time: formatTime(date, now) }),
    !due &&
      units > 0n &&
      t("You provide {percent} of the pool until {date}.", {
        percent: formatShare(units, BigInt(all)),
        date: formatDate(date, now),
      }),
    due && rich("<b>Matured on {time}.</b>", { time: formatTime(date, now) }),
    received > 0n && t("You have collected {amount} for your notes.", { amount: usdm.payment(received) }),
    due && collectable + awaited === 0n && t("No USDM is left to collect."),
    due &&
      awaited > 0n &&
      t(
        "{amount} will follow as borrowers repay. Unless their deadline was extended, their loans can be liquidated from {late}, and foreclosed from {last}.",
        {
          amount: usdm.balance(awaited),
          late: formatTime(date + terms.grace, now),
          last: formatTime(date + terms.grace + FORECLOSE_AFTER, now),
        },
      ),
    BigInt(payout) < 10_000n &&
      t("Bad debt has cut the payout to {percent}.", { percent: formatShare(BigInt(payout), 10_000n) }),
  ];
  return (
    <div className="claim stack">
      <p>{sentences.flatMap((each) => (each ? [each, " "] : []))}</p>
      {of.warning && <p className="note warn">{of.warning}</p>}
      <div className="row">
        {!due && notes > 0n && (
          <SheetButton name={t("Sell")} title={t("Sell before maturity")}>
            <ExchangeForm
              exchange={sellNotes(network, market, address, now)}
              place="notes"
              subject={`sell ${date}`}
              secondary
            />
          </SheetButton>
        )}
        {!due && units > 0n && (
          <SheetButton name={t("Withdraw")} title={t("Withdraw from the pool")}>
            <ExchangeForm
              exchange={withdrawTerm(network, date, address)}
              place="notes"
              subject={`withdraw ${date}`}
              secondary
            />
          </SheetButton>
        )}
        {collectable > 0n && (
          <ActionButton
            place="notes"
            statusElsewhere
            quiet
            review={claimTerms([{ asset: network.asset("USDM"), amount: collectable }])}
            calls={[{ contract: network.address("fixed-income"), msg: { claim: { date } } }]}
          >
            {t("Collect {amount}", { amount: usdm.payment(collectable) })}
          </ActionButton>
        )}
        {due && <Foreclosed of={of} address={address} />}
        {due && market.debt !== "0" && <Foreclosable date={date} />}
      </div>
    </div>
  );
}
