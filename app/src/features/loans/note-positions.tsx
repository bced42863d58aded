import { balance } from "mars-sdk";
import type { DateResponse, LoanResponse } from "mars-sdk/schema/fixed-income";
import { claimTerms } from "../../actions/claim";
import { addCollateral, repay, rollWarning, takeCollateral } from "../../actions/loan";
import type { Priced } from "../../actions/loan-health";
import { dollars, healthOf, loanFacts, RISKY, salePrice } from "../../actions/loan-health";
import { sellNotes, tolerated, usdm, withdrawTerm } from "../../actions/notes";
import { rich, t } from "../../i18n";
import { format, formatExact, formatShare, ratio } from "../../money/amount";
import { formatDate, formatTime } from "../../money/time";
import { useAnswer, useApp, useNow } from "../../state/hooks";
import { Meter } from "../../ui/meter";
import { SheetButton } from "../../ui/sheet-button";
import { GetAsset } from "../account/get-asset";
import { Answer } from "../figures/answer";
import { ActionButton, ActionStatus } from "../forms/action-button";
import { ExchangeForm } from "../forms/exchange";
import { useConsent, Warning } from "../forms/warning";
import { Foreclosable, Foreclosed } from "./foreclosure";
import { useNotes } from "./use-notes";
import { usePriced } from "./use-priced";

/** What the account lent, provided and owes, by date, and what it can do about it. */
export function Positions({ dates, address }: { dates: DateResponse[]; address: string }) {
  const { network } = useApp();
  const answer = useNotes(dates, address);
  if (answer.value === undefined) return <Answer of={answer}>{() => null}</Answer>;
  const { lent, owed } = answer.value;
  if (lent.length + owed.length === 0) return <ActionStatus place="notes" />;
  return (
    <section className="stack">
      <h2>{t("Your loans and notes")}</h2>
      <ActionStatus place="notes" />
      {owed.map(({ date, loan }) => (
        <Loan key={`${date.date} ${network.assetOf(loan.asset).key}`} date={date} of={loan} all={dates} />
      ))}
      {lent.map(({ date, notes, units }) => (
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
            {rich("<b>You get {amount}</b> on {time}.", { amount: usdm(notes), time: formatTime(date, now) })}{" "}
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
            {t("Collect {amount}", { amount: usdm(pays) })}
          </ActionButton>
        )}
        {due && <Foreclosed date={date} address={address} />}
        {due && market.debt !== "0" && <Foreclosable date={date} />}
      </div>
    </div>
  );
}

type LoanProps = { date: DateResponse; of: LoanResponse; all: DateResponse[] };

function Loan({ date: market, of, all }: LoanProps) {
  const { date, terms } = market;
  const { network } = useApp();
  const now = useNow();
  const priced = usePriced(terms)?.find(({ asset }) => asset.key === network.assetOf(of.asset).key);
  if (priced === undefined) return null;
  const { asset, price } = priced;
  const { loan, borrower, late_after } = of;
  const sale = salePrice(priced, loan);
  const health = healthOf(priced, loan);
  const owed = BigInt(now < date ? loan.debt : of.due);
  const key = { date, borrower };
  return (
    <div className="claim stack">
      <p>
        {loan.debt === "0" ? (
          <b>{t("You owe nothing.")}</b>
        ) : (
          <>
            {rich("<b>You owe {amount}</b> on {time}.", {
              amount: usdm(owed),
              time: formatTime(date, now),
            })}
            {late_after != null &&
              ` ${t("From {time}, your loan can be liquidated.", { time: formatTime(late_after, now) })}`}
          </>
        )}{" "}
        {t("{amount} {symbol} are locked.", {
          amount: formatExact(BigInt(loan.collateral), asset.decimals),
          symbol: asset.symbol,
        })}
      </p>
      {health !== undefined && (
        <p>
          <span className={health < RISKY ? "badge against" : "badge for"}>
            {t("Health {health}", { health: format(health, 2) })}
          </span>
        </p>
      )}
      {sale > 0n && price > 0n && (
        <Meter
          name={t("{symbol} liquidation price", { symbol: asset.symbol })}
          says={dollars(sale)}
          done={ratio(sale, price)}
          from="$0"
          to={t("{price} now", { price: dollars(price) })}
        />
      )}
      <div className="row">
        {loan.debt !== "0" && (
          <SheetButton name={t("Repay")}>
            <ExchangeForm
              exchange={repay(network, priced, of, market, now)}
              place="notes"
              secondary
              above={<Shortfall borrower={borrower} owed={owed} />}
            />
          </SheetButton>
        )}
        <SheetButton name={t("Add collateral")}>
          <ExchangeForm exchange={addCollateral(network, priced, key)} place="notes" secondary />
        </SheetButton>
        <SheetButton name={t("Withdraw collateral")}>
          <ExchangeForm exchange={takeCollateral(network, priced, key)} place="notes" secondary />
        </SheetButton>
      </div>
      {loan.debt !== "0" && <Later priced={priced} of={of} from={market} all={all} />}
    </div>
  );
}

/** The USDM that a borrower lacks, and where to get it. */
function Shortfall({ borrower, owed }: { borrower: string; owed: bigint }) {
  const asset = useApp().network.asset("USDM");
  const had = useAnswer(balance(borrower, asset)).value;
  if (had === undefined || had >= owed) return null;
  return (
    <div className="note">
      {t("You need up to {amount} more to repay in full.", { amount: usdm(owed - had) })}
      <GetAsset asset={asset} />
    </div>
  );
}

/** Moves a loan to a later date, which repays the old debt with a new one. */
function Later({ priced, of, from, all }: Omit<LoanProps, "date"> & { priced: Priced; from: DateResponse }) {
  const { network } = useApp();
  const now = useNow();
  const { asset, borrower } = of;
  const { date } = from;
  const next = all.find((each) => each.date > date && !each.closed);
  const to = next?.date;
  const question =
    to === undefined
      ? undefined
      : network.query("fixed-income", {
          simulate_roll: { from: date, to, asset, borrower, size: { usdm: "0" } },
        });
  const receipt = useAnswer(question).value?.receipt;
  const warning = next && receipt ? rollWarning(of, from, next, receipt, now) : undefined;
  const [agreed, agree] = useConsent(warning);
  if (next === undefined || !receipt) return null;
  const notes = BigInt(receipt.notes) + tolerated(BigInt(receipt.notes) - BigInt(receipt.usdm));
  const roll = {
    from: date,
    to,
    asset,
    notes: notes.toString(),
    min_out: "0",
  };
  return (
    <>
      <ActionButton
        disabled={!agreed}
        consented={agreed}
        review={{
          pays: [],
          gets: [],
          warning,
          quoted: [notes],
          facts: [
            { name: t("You owe on {time}", { time: formatTime(next.date, now) }), value: usdm(notes) },
            ...loanFacts(priced, { ...of.loan, debt: String(notes) }, 0n, notes - BigInt(of.loan.debt)),
          ],
        }}
        place="notes"
        statusElsewhere
        quiet
        calls={(deadline) => [
          { contract: network.address("fixed-income"), msg: { roll: { ...roll, deadline } } },
        ]}
      >
        {t("Owe {amount} on {date} instead", { amount: usdm(notes), date: formatDate(next.date, now) })}
      </ActionButton>
      <Warning of={{ warning }} verb={t("Roll over the loan")} agreed={agreed} agree={agree} />
    </>
  );
}
