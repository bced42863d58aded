import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { claimTerms } from "../../actions/claim";
import { sellNotes, withdrawTerm } from "../../actions/notes";
import { usdm } from "../../actions/preview";
import { rich, t } from "../../i18n";
import { formatShare } from "../../money/amount";
import { formatDate, formatTime } from "../../money/time";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { SheetButton } from "../../ui/sheet-button";
import { Answer } from "../figures/answer";
import { ActionButton, ActionStatus } from "../forms/action-button";
import { ExchangeForm } from "../forms/exchange";
import { Foreclosable, Foreclosed } from "./foreclosure";
import { useNotes } from "./use-notes";

/** What the account lent and provided, by date, and what it can do about it. */
export function Positions({ address }: { address: string }) {
  const answer = useNotes(address);
  if (answer.value === undefined) return <Answer of={answer}>{() => null}</Answer>;
  if (answer.value.length === 0) return <ActionStatus place="notes" />;
  return (
    <section className="stack">
      <h2>{t("Your lending")}</h2>
      <ActionStatus place="notes" />
      {answer.value.map(({ date, notes, units }) => (
        <Lent key={date.date} date={date} notes={notes} units={units} address={address} />
      ))}
    </section>
  );
}

type LentProps = { date: DateResponse; notes: bigint; units: bigint; address: string };

function Lent({ date: market, notes, units, address }: LentProps) {
  const { date, units: all, payout } = market;
  const { network } = useApp();
  const now = useNow();
  const due = now >= date;
  const claim = useAnswer(
    due ? network.query("fixed-income", { simulate_claim: { date, address } }) : undefined,
  ).value?.receipt;
  const pays = BigInt(claim?.paid ?? 0) + BigInt(claim?.withdrawn ?? 0);
  const short = BigInt(payout) < 10_000n;
  return (
    <div className="claim stack">
      <p>
        {notes > 0n && (
          <>
            {rich("<b>You get {amount}</b> on {time}.", {
              amount: usdm.balance(notes),
              time: formatTime(date, now),
            })}{" "}
            {short &&
              `${t("Only {percent} of it is covered.", { percent: formatShare(BigInt(payout), 10_000n) })} `}
          </>
        )}
        {units > 0n &&
          t("You provide {percent} of the pool until {date}.", {
            percent: formatShare(units, BigInt(all)),
            date: formatDate(date, now),
          })}
      </p>
      <div className="row">
        {!due && notes > 0n && (
          <SheetButton name={t("Sell")} title={t("Sell before maturity")}>
            <ExchangeForm exchange={sellNotes(network, market, address, now)} place="notes" secondary />
          </SheetButton>
        )}
        {!due && units > 0n && (
          <SheetButton name={t("Withdraw")} title={t("Withdraw from the pool")}>
            <ExchangeForm exchange={withdrawTerm(network, date, address)} place="notes" secondary />
          </SheetButton>
        )}
        {pays > 0n && (
          <ActionButton
            place="notes"
            statusElsewhere
            quiet
            review={claimTerms([{ asset: network.asset("USDM"), amount: pays }])}
            calls={[{ contract: network.address("fixed-income"), msg: { claim: { date } } }]}
          >
            {t("Collect {amount}", { amount: usdm.payment(pays) })}
          </ActionButton>
        )}
        {due && <Foreclosed date={date} address={address} />}
        {due && market.debt !== "0" && <Foreclosable date={date} />}
      </div>
    </div>
  );
}
