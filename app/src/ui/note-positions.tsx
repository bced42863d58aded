import { addCollateral, amountOf, dollars, repay, salePrice, takeCollateral } from "../actions/loan";
import { sellNotes, tolerated, usdm, withdrawTerm } from "../actions/notes";
import type { DateResponse, LoanResponse } from "../chain/schema/fixed-income";
import { formatExact, formatShare, ratio } from "../money/amount";
import { formatDate, formatTime } from "../money/time";
import { ActionButton, ActionStatus } from "./action-button";
import { ExchangeForm } from "./exchange";
import { useAccount, useAnswer, useAnswers, useApp, useNow } from "./hooks";
import { Meter } from "./meter";
import { SheetButton } from "./sheet-button";
import { usePriced } from "./use-priced";

/** What the account lent, provided and owes, by date, and what it can do about it. */
export function Positions({ dates }: { dates: DateResponse[] }) {
  const { network } = useApp();
  const address = useAccount()?.address;
  const collateral = useAnswer(network.query("fixed-income", { collateral: {} })).value?.collateral ?? [];
  const asked =
    address === undefined ? [] : dates.filter((each) => each.units !== "0" || each.issued !== "0");
  const held = useAnswers(
    asked.map(({ date }) => network.query("fixed-income", { account: { date, address: address ?? "" } })),
  );
  const keys = asked.flatMap((date) => collateral.map(({ asset }) => ({ date, asset })));
  const loans = useAnswers(
    keys.map(({ date: { date }, asset }) =>
      network.query("fixed-income", { loan: { date, asset, borrower: address ?? "" } }),
    ),
  );
  if (address === undefined) return null;
  const lent = asked.flatMap((date, at) => {
    const value = held[at]?.value;
    return value && (value.notes !== "0" || value.units !== "0") ? [{ date, ...value }] : [];
  });
  const owed = keys.flatMap(({ date }, at) => {
    // The query fails once a loan has ended, and its last answer stays.
    const { value, error, stale } = loans[at] ?? {};
    return value && error === undefined && !stale ? [{ date, value }] : [];
  });
  if (lent.length + owed.length === 0) return <ActionStatus place="notes" />;
  return (
    <section className="stack">
      <h2>Yours</h2>
      <ActionStatus place="notes" />
      {owed.map(({ date, value }) => (
        <Loan key={`${date.date} ${network.assetOf(value.asset).key}`} date={date} of={value} all={dates} />
      ))}
      {lent.map(({ date, notes, units }) => (
        <Lent key={date.date} date={date} notes={BigInt(notes)} units={BigInt(units)} address={address} />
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
  const less =
    BigInt(payout) < 10_000n ? `, of which ${formatShare(BigInt(payout), 10_000n)} is covered` : "";
  return (
    <div className="claim stack">
      <p>
        {notes > 0n && (
          <>
            <b>You get {usdm(notes)}</b> on {formatTime(date, now)}
            {less}.{" "}
          </>
        )}
        {units > 0n &&
          `You provide ${formatShare(units, BigInt(all))} of the pool until ${formatDate(date, now)}.`}
      </p>
      <div className="row">
        {!due && notes > 0n && (
          <SheetButton name="Sell" title="Sell before the date">
            <ExchangeForm exchange={sellNotes(network, market, address, now)} place="notes" secondary />
          </SheetButton>
        )}
        {!due && units > 0n && (
          <SheetButton name="Withdraw" title="Withdraw from the pool">
            <ExchangeForm exchange={withdrawTerm(network, date, address)} place="notes" secondary />
          </SheetButton>
        )}
        {pays > 0n && (
          <ActionButton
            place="notes"
            statusElsewhere
            quiet
            calls={[{ contract: network.address("fixed-income"), msg: { claim: { date } } }]}
          >
            Collect {usdm(pays)}
          </ActionButton>
        )}
        {now >= date + FORECLOSE_AFTER && <Foreclosed date={date} address={address} />}
      </div>
    </div>
  );
}

/** Seconds of a recovery after a date until its unpaid loans can be foreclosed. */
const FORECLOSE_AFTER = 30 * 86_400;

/** The collateral that the account's notes get instead of USDM after a long recovery. */
function Foreclosed({ date, address }: { date: number; address: string }) {
  const { network } = useApp();
  const shares = useAnswer(network.query("fixed-income", { foreclosed: { date, address } })).value
    ?.foreclosed;
  return shares
    ?.filter(({ claimable }) => claimable !== "0")
    .map(({ asset, claimable }) => (
      <ActionButton
        key={network.assetOf(asset).key}
        place="notes"
        statusElsewhere
        quiet
        calls={[{ contract: network.address("fixed-income"), msg: { claim_collateral: { date, asset } } }]}
      >
        Collect {amountOf({ asset: network.assetOf(asset), amount: BigInt(claimable) })}
      </ActionButton>
    ));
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
  const key = { date, borrower };
  return (
    <div className="claim stack">
      <p>
        {loan.debt === "0" ? (
          <b>You owe nothing.</b>
        ) : (
          <>
            <b>You owe {usdm(now < date ? loan.debt : of.due)}</b> on {formatTime(date, now)}.
            {late_after != null && ` From ${formatTime(late_after, now)} on, your collateral is sold.`}
          </>
        )}{" "}
        {formatExact(BigInt(loan.collateral), asset.decimals)} {asset.symbol} are locked.
      </p>
      {sale > 0n && price > 0n && (
        <Meter
          name={`Sold when ${asset.symbol} falls below`}
          says={dollars(sale)}
          done={ratio(sale, price)}
          from="$0"
          to={`${dollars(price)} now`}
        />
      )}
      <div className="row">
        {loan.debt !== "0" && (
          <SheetButton name="Repay">
            <ExchangeForm exchange={repay(network, of, market, now)} place="notes" secondary />
          </SheetButton>
        )}
        <SheetButton name="Add collateral">
          <ExchangeForm exchange={addCollateral(network, priced, key)} place="notes" secondary />
        </SheetButton>
        <SheetButton name="Withdraw collateral">
          <ExchangeForm exchange={takeCollateral(network, priced, key)} place="notes" secondary />
        </SheetButton>
      </div>
      {loan.debt !== "0" && <Later of={of} date={date} all={all} />}
    </div>
  );
}

/** Moves a loan to a later date, which repays the old debt with a new one. */
function Later({
  of: { asset, borrower },
  date,
  all,
}: {
  of: LoanResponse;
  date: number;
  all: DateResponse[];
}) {
  const { network } = useApp();
  const now = useNow();
  const to = all.find((each) => each.date > date && !each.closed)?.date;
  const question =
    to === undefined
      ? undefined
      : network.query("fixed-income", {
          simulate_roll: { from: date, to, asset, borrower, size: { usdm: "0" } },
        });
  const receipt = useAnswer(question).value?.receipt;
  if (to === undefined || !receipt) return null;
  const notes = BigInt(receipt.notes) + tolerated(BigInt(receipt.notes) - BigInt(receipt.usdm));
  const roll = {
    from: date,
    to,
    asset,
    notes: notes.toString(),
    min_out: "0",
  };
  return (
    <ActionButton
      place="notes"
      statusElsewhere
      quiet
      calls={(deadline) => [
        { contract: network.address("fixed-income"), msg: { roll: { ...roll, deadline } } },
      ]}
    >
      Owe {usdm(notes)} on {formatDate(to, now)} instead
    </ActionButton>
  );
}
