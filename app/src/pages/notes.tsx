import { allDates } from "mars-sdk";
import type { DateResponse, DatesResponse } from "mars-sdk/schema/fixed-income";
import { useState } from "react";

import { borrow } from "../actions/loan";
import { lend, provideTerm } from "../actions/notes";
import { Connect } from "../features/account/connect";
import { Answer } from "../features/figures/answer";
import { Source } from "../features/figures/source";
import { ExchangeForm } from "../features/forms/exchange";
import { Positions } from "../features/loans/note-positions";
import { usePriced } from "../features/loans/use-priced";
import { t } from "../i18n";
import { percent } from "../money/amount";
import { formatDate, formatDuration } from "../money/time";
import { useAccount, useAnswer, useApp, useNow, useTitle } from "../state/hooks";
import { Tabs } from "../ui/tabs";

const WAYS = { lend: t("Lend"), borrow: t("Borrow"), provide: t("Provide") };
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
  const [way, setWay] = useState<Way>("lend");
  const [chosen, choose] = useState<number>();
  const open = dates.filter((each) => each.date > now && !each.closed);
  const offered =
    way === "provide"
      ? [...open.map(({ date }) => date), ...can_open].sort((a, b) => a - b)
      : open.map(({ date }) => date);
  const date = offered.find((each) => each === chosen) ?? offered[0];
  const terms = open.find((each) => each.date === date);
  return (
    <>
      <div className="lead">
        <h1>{title(way, terms, now)}</h1>
        <Tabs name={t("Direction")} of={WAYS} chosen={way} choose={setWay} />
      </div>
      {offered.length > 0 && (
        <fieldset className="dates" aria-label={t("Maturity")}>
          {offered.map((each) => (
            <button key={each} type="button" aria-pressed={each === date} onClick={() => choose(each)}>
              <b>{formatDate(each, now)}</b>
              <span>{t("in {duration}", { duration: formatDuration(each - now) })}</span>
              <span>
                {rate(
                  way,
                  open.find((found) => found.date === each),
                )}
              </span>
            </button>
          ))}
        </fieldset>
      )}
      <div className="desk">
        {date === undefined ? (
          <ProvideInstead provide={() => setWay("provide")}>
            {t("Nobody has provided USDM yet. The first provider opens a maturity.")}
          </ProvideInstead>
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
          {address !== undefined && <Positions dates={dates} address={address} />}
          <p className="dim">{WORDS[way]}</p>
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

const WORDS: Record<Way, string> = {
  lend: t(
    "The rate is fixed when you lend. Borrowers repay at maturity, or their collateral is liquidated. The reserve covers any shortfall first, and lenders of that maturity share the remaining loss pro rata.",
  ),
  borrow: t(
    "The interest is fixed when you borrow. Repay within a day after maturity, or roll the loan over to a later maturity. If your loan exceeds the liquidation threshold, a liquidator can repay it in exchange for collateral, with a 5% bonus.",
  ),
  provide: t(
    "Liquidity providers fund loans and buy back notes, earning variable interest and fees. They can withdraw at any time, but receive the lent-out portion as notes.",
  ),
};

function title(way: Way, terms: DateResponse | undefined, now: number): string {
  if (terms === undefined)
    return way === "provide" ? t("Open a new maturity") : t("Lend and borrow at fixed rates");
  const date = formatDate(terms.date, now);
  if (way === "lend")
    return t("Lend USDM at {percent} a year, until {date}", {
      percent: percent(BigInt(terms.lend_rate)),
      date,
    });
  if (way === "borrow")
    return t("Borrow USDM at {percent} a year, until {date}", {
      percent: percent(BigInt(terms.borrow_rate)),
      date,
    });
  return t("Provide USDM for loans until {date}", { date });
}

function rate(way: Way, terms: DateResponse | undefined): string {
  if (terms === undefined) return t("Not open yet");
  const bps = { lend: terms.lend_rate, borrow: terms.borrow_rate, provide: terms.rate }[way];
  return t("{percent} a year", { percent: percent(BigInt(bps)) });
}

type FormProps = { way: Way; date: number; terms: DateResponse | undefined };

function Form({ way, date, terms }: FormProps) {
  const { network } = useApp();
  const address = useAccount()?.address;
  const minute = Math.floor(useNow() / 60) * 60;
  const units = BigInt(terms?.units ?? 0);
  const exchange =
    way === "lend"
      ? terms && lend(network, terms, minute)
      : address === undefined
        ? undefined
        : provideTerm(network, date, address, units);
  if (way === "borrow" && terms !== undefined) return <Borrow terms={terms} />;
  if (exchange === undefined) return <ConnectFirst />;
  return <ExchangeForm exchange={exchange} place={`${way} ${date}`} />;
}

const ConnectFirst = () => (
  <section className="slip stack">
    <p>{t("Connect a wallet to see what you would get.")}</p>
    <Connect className="button main" />
  </section>
);

/** Parts of the maximum debt. */
const SHARES = { "4000": "40\u00a0%", "6000": "60\u00a0%", "9000": "90\u00a0%" };

function Borrow({ terms }: { terms: DateResponse }) {
  const { network } = useApp();
  const address = useAccount()?.address;
  const minute = Math.floor(useNow() / 60) * 60;
  const priced = usePriced(terms.terms);
  const [share, setShare] = useState<keyof typeof SHARES>("6000");

  if (address === undefined) return <ConnectFirst />;
  if (priced === undefined) return <div className="wait page-wait" role="status" aria-label={t("Loading")} />;
  const exchange = borrow(
    network,
    priced.filter((each) => each.open),
    { date: terms.date, rate: terms.borrow_rate, now: minute, borrower: address, share: BigInt(share) },
  );
  if (exchange.pays.length === 0)
    return <p className="slip">{t("No asset is accepted as collateral yet.")}</p>;
  return (
    <div className="stack">
      <div className="row">
        <span>{t("Share of maximum LTV")}</span>
        <Tabs name={t("Share of maximum LTV")} of={SHARES} chosen={share} choose={setShare} />
      </div>
      <ExchangeForm exchange={exchange} place={`borrow ${terms.date}`} />
    </div>
  );
}
