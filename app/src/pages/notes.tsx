import type { Refusal } from "mars-sdk";
import { allDates, balance, dollarValue } from "mars-sdk";
import type { DateResponse, DatesResponse } from "mars-sdk/schema/fixed-income";
import { explain } from "../actions/explain";
import { borrow } from "../actions/loan";
import { lend, provideTerm } from "../actions/notes";
import { Answer } from "../features/figures/answer";
import { PriceNotes } from "../features/figures/price-notes";
import { Source } from "../features/figures/source";
import { ExchangeForm } from "../features/forms/exchange";
import { Markets } from "../features/loans/markets";
import { Positions } from "../features/loans/note-positions";
import { useBadDebt } from "../features/loans/use-bad-debt";
import { useCollateral } from "../features/loans/use-collateral";
import { YourLoans } from "../features/loans/your-loans";
import { t } from "../i18n";
import { percent } from "../money/amount";
import { formatDuration } from "../money/time";
import { useAccount, useAnswer, useAnswers, useApp, useNow, useTitle } from "../state/hooks";
import { useChoice, useWay } from "../state/use-choice";
import { useIsOlder } from "../state/use-older";
import { Tabs } from "../ui/tabs";

const WAYS = { borrow: t("Borrow"), lend: t("Lend"), provide: t("Provide") };
type Way = keyof typeof WAYS;

export default function Notes() {
  useTitle(t("Lend and borrow"));
  const { network } = useApp();
  const question = allDates(network);
  return (
    <Answer of={useAnswer(question)} height="30rem">
      {(dates) => (
        <>
          <Page dates={dates} />
          <div className="more">
            <Source of={[question]} name={t("the rates")} />
          </div>
        </>
      )}
    </Answer>
  );
}

function Page({ dates: { dates, can_open } }: { dates: DatesResponse }) {
  const now = useNow();
  const address = useAccount()?.address;
  const [way, setWay] = useWay(WAYS, "borrow");
  const open = dates.filter((each) => each.date > now);
  const offered =
    way === "provide"
      ? [...open.map(({ date }) => date), ...can_open].sort((a, b) => a - b)
      : open.map(({ date }) => date);
  const [chosen, choose] = useChoice("date", Object.fromEntries(offered.map((each) => [each, each])), "");
  const date =
    offered.find((each) => String(each) === chosen) ?? open.find(({ closed }) => !closed)?.date ?? offered[0];
  const terms = open.find((each) => each.date === date);
  return (
    <>
      <div className="lead">
        <h1>{t("Lend and borrow at fixed rates")}</h1>
      </div>
      {address !== undefined && <YourLoans key={address} address={address} />}
      <div className="lead">
        <Tabs name={t("Direction")} of={WAYS} chosen={way} choose={setWay} />
      </div>
      {offered.length > 0 && (
        <Markets
          dates={offered}
          markets={open}
          providing={way === "provide"}
          chosen={date}
          choose={(next) => choose(String(next))}
        />
      )}
      <div className="desk">
        {date === undefined ? (
          <ProvideInstead provide={() => setWay("provide")}>
            {t("Nobody has provided USDM yet. The first provider opens a maturity.")}
          </ProvideInstead>
        ) : terms?.closed ? (
          <Closed why={terms.closed} />
        ) : way === "lend" && terms?.notes === "0" ? (
          <ProvideInstead provide={() => setWay("provide")}>
            {t(
              "No loans of this maturity are waiting for a lender. As a liquidity provider, you earn a variable rate starting with the next loan.",
            )}
          </ProvideInstead>
        ) : (
          <Form key={`${way} ${date}`} way={way} date={date} terms={terms} />
        )}
        <section className="limits">
          {address !== undefined && <Positions address={address} />}
          <Rules way={way} terms={terms?.terms} />
        </section>
      </div>
    </>
  );
}

const ProvideInstead = ({ provide, children }: { provide: () => void; children: string }) => (
  <section className="slip stack">
    <p>{children}</p>
    <button type="button" className="button main" onClick={provide}>
      {t("Become a provider")}
    </button>
  </section>
);

function Closed({ why }: { why: Refusal }) {
  const { problem, advice } = explain(why, useNow(), "fixed-income");
  return (
    <section className="slip stack">
      <p className="note warn">
        <b>{problem}</b> {advice}
      </p>
      <p>{t("This market takes no new loans or deposits at the moment. Loans can still be repaid.")}</p>
    </section>
  );
}

const WORDS: Record<Way, string> = {
  lend: t(
    "The rate is fixed when you lend. Borrowers repay at maturity, or their collateral is liquidated. The reserve covers any shortfall first, and lenders of that maturity share the remaining loss pro rata.",
  ),
  borrow: t(
    "Lock collateral and borrow USDM at a fixed rate. Repay by maturity, or extend the loan. Repaying early saves interest if the pool has notes left to buy back.",
  ),
  provide: t(
    "Liquidity providers fund loans and buy back notes, earning variable interest and fees. They can withdraw at any time, but receive the lent-out portion as notes.",
  ),
};

function Rules({ way, terms }: { way: Way; terms: DateResponse["terms"] | undefined }) {
  if (useIsOlder()) return null;
  return (
    <section className="stack">
      <h2>{t("How it works")}</h2>
      <p className="dim">{WORDS[way]}</p>
      {way === "borrow" ? (
        terms && (
          <p className="dim">
            {t(
              "If your health falls below 1, or you are more than {grace} late, anyone can repay your loan for its collateral, plus a bonus of up to {bonus}.",
              { grace: formatDuration(terms.grace), bonus: percent(terms.bonus) },
            )}{" "}
            {t(
              "If a healthy loan is only late, the bonus starts at zero and grows by one percentage point a day.",
            )}{" "}
            {t("It is zero while trading in notes is paused, and grows from the end of that pause.")}
          </p>
        )
      ) : (
        <p className="dim">
          {t("A note pays 1 USDM at maturity.")}{" "}
          {t("If a loan is 30 days late, you can foreclose on its collateral here.")}{" "}
          {t("You must wait while that collateral or its price is paused.")}
        </p>
      )}
    </section>
  );
}

type FormProps = { way: Way; date: number; terms: DateResponse | undefined };

function Form({ way, date, terms }: FormProps) {
  const { network } = useApp();
  // Without a wallet, quotes are for an address that has no loans or notes.
  const address = useAccount()?.address ?? network.address("oracle");
  const minute = Math.floor(useNow() / 60) * 60;
  if (way === "provide" || terms === undefined)
    return <Provide date={date} terms={terms} address={address} now={minute} />;
  if (way === "borrow") return <Borrow key={address} terms={terms} address={address} />;
  return <Lend terms={terms} now={minute} />;
}

function Lend({ terms, now }: { terms: DateResponse; now: number }) {
  const exchange = { ...lend(useApp().network, terms, now), ...useBadDebt(terms) };
  return <ExchangeForm exchange={exchange} place={`lend ${terms.date}`} />;
}

function Provide({ date, terms, address, now }: Omit<FormProps, "way"> & { address: string; now: number }) {
  const { network } = useApp();
  const notes = useAnswer(terms && network.query("fixed-income", { account: { date, address } })).value
    ?.notes;
  const exchange = {
    ...provideTerm(network, terms ?? { date }, { address, held: BigInt(notes ?? 0) }, now),
    ...useBadDebt(terms),
  };
  return (
    <ExchangeForm
      exchange={terms && notes === undefined ? { ...exchange, missing: t("Loading") } : exchange}
      place={`provide ${date}`}
    />
  );
}

/** Parts of the maximum debt, in basis points. */
const SHARES = { low: 4_000n, medium: 6_000n, high: 9_000n };
const RISKS = { low: t("Low"), medium: t("Medium"), high: t("High") };

function Borrow({ terms, address }: { terms: DateResponse; address: string }) {
  const { network } = useApp();
  const minute = Math.floor(useNow() / 60) * 60;
  const accepted = useCollateral(terms.terms);
  const all = accepted.value ?? [];
  const balances = useAnswers(all.map(({ asset }) => balance(address, asset)));
  const [risk, setRisk] = useChoice("risk", RISKS, "medium");

  if (accepted.value === undefined || balances.some(({ value, error }) => (value ?? error) === undefined))
    return (
      <Answer of={accepted.value ? {} : accepted} height="24rem">
        {() => null}
      </Answer>
    );
  if (all.length === 0) return <p className="slip">{t("No asset is accepted as collateral yet.")}</p>;
  // The form starts with the first asset, so that is the one of which the account holds most.
  const offered = all
    .map((each, at) => ({
      ...each,
      held: dollarValue(each.prices, { asset: each.asset, amount: balances[at]?.value ?? 0n }),
    }))
    .filter(({ held }) => held !== undefined)
    .sort((a, b) => Number(b.held) - Number(a.held));
  if (offered.length === 0)
    return <p className="slip">{t("Nobody can borrow until the collateral has a price.")}</p>;
  const exchange = borrow(network, offered, {
    date: terms.date,
    rate: terms.borrow_rate,
    now: minute,
    borrower: address,
    share: SHARES[risk],
    minimum: terms.terms.min_debt,
  });
  return (
    <ExchangeForm
      exchange={exchange}
      place={`borrow ${terms.date}`}
      above={
        <div className="choice">
          <span className="label">{t("Risk of liquidation")}</span>
          <Tabs name={t("Risk of liquidation")} of={RISKS} chosen={risk} choose={setRisk} />
        </div>
      }
    >
      <PriceNotes assets={all.map(({ asset }) => asset)} />
    </ExchangeForm>
  );
}
