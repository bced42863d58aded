import "../ui/look/payments.css";

import { type Invoice, type InvoiceDetails, parseLink } from "mars-sdk";
import type { MerchantResponse } from "mars-sdk/schema/payments";
import { useCallback, useEffect, useState } from "react";
import { lossWarning } from "../actions/loss";
import { invoiceAmount } from "../actions/pay-invoice";
import { hasChanged, settles, type Till, tillOf } from "../actions/till";
import { Answer } from "../features/figures/answer";
import { ShopRow } from "../features/forms/shop-row";
import { Charge } from "../features/payments/charge";
import { HiddenInvoice } from "../features/payments/hidden-invoice";
import { DetailList } from "../features/payments/invoice-details";
import { MerchantPayments } from "../features/payments/merchant-payments";
import { ShopWarnings } from "../features/payments/shop";
import { storedTill, storeTill, TillSetup, usePublicKey } from "../features/payments/till-setup";
import { useDoubtedCoins, usePauses } from "../features/treasury/pauses";
import { rich, t } from "../i18n";
import { format } from "../money/amount";
import { formatCountdown } from "../money/time";
import { useAnswer, useApp, useNextTime, useTitle } from "../state/hooks";
import { deviceStore, tabStore } from "../state/storage";
import { useStored } from "../state/use-stored";
import { CopyButton } from "../ui/copy-button";
import { Qr } from "../ui/qr";
import { Row } from "../ui/row";

export default function Page() {
  useTitle(t("Till"));
  const [till, set] = useState(storedTill);
  const open = useCallback((next: Till | undefined) => {
    storeTill(next);
    set(next);
  }, []);
  if (till === undefined) {
    return (
      <>
        <div className="lead">
          <h1>{t("Get paid in USDM, whatever people pay with")}</h1>
        </div>
        <TillSetup done={open} />
      </>
    );
  }
  return <Open till={till} store={open} />;
}

type Asked = { invoice: Invoice; link: string; details?: InvoiceDetails };

function Open({ till, store }: { till: Till; store: (till: Till | undefined) => void }) {
  const { network } = useApp();
  const merchant = useAnswer(network.query("payments", { merchant: { merchant: till.merchant } }));
  const isOwn = ({ link }: Asked) => parseLink(link)?.invoice.merchant === till.merchant;
  const [asked, ask] = useStored<Asked>(tabStore, "invoice", isOwn);
  // Includes the invoice on screen, because its tab may be closed before it is paid.
  const [watched = [], setWatched] = useStored<Asked[]>(deviceStore, "hidden-invoices", (all) =>
    all.every(({ link }) => parseLink(link)),
  );
  const hidden = watched.filter((each) => isOwn(each) && each.link !== asked?.link);
  const forget = ({ link }: Asked) => setWatched((all) => all?.filter((each) => each.link !== link));
  /** Puts another invoice on screen, or none, and keeps watching the one that was there. */
  const replace = (next?: Asked) => {
    setWatched((all = []) => [
      ...all.filter(({ link }) => link !== next?.link && link !== asked?.link),
      ...[asked, next].flatMap((each) => each ?? []),
    ]);
    ask(next);
  };
  const doubted = useDoubtedCoins(usePauses().value?.found);
  const publicKey = usePublicKey(till.key);
  useEffect(() => {
    if (till.seen === undefined && merchant.value) store(tillOf(merchant.value, till.key));
  }, [till, merchant.value, store]);
  const leave = (
    <div className="more">
      <button type="button" className="plain" onClick={() => store(undefined)}>
        {t("Use this device for another shop")}
      </button>
    </div>
  );
  const missing = (
    <>
      <h1>{t("The shop of this till does not exist")}</h1>
      {leave}
    </>
  );
  return (
    <Answer of={merchant} height="30rem" missing={missing}>
      {(shop) => (
        <div className="page">
          <div className="till stack">
            {doubted.map((symbol) => (
              <p key={symbol} className="note warn">
                {rich(
                  "<b>Check the price of {symbol} before you charge.</b> USDM follows it, but this till counts 1 USDM as one US dollar.",
                  { symbol },
                )}
              </p>
            ))}
            {hidden.map((each) => (
              <HiddenInvoice
                key={each.link}
                invoice={each.invoice}
                show={() => replace(each)}
                forget={() => forget(each)}
              />
            ))}
            {hasChanged(till, shop) ? (
              <Changed
                till={till}
                shop={shop}
                accept={() => {
                  replace();
                  store(tillOf(shop, till.key));
                }}
              />
            ) : asked === undefined ? (
              !lossWarning(network, shop.details.payout) && (
                <Charge name={shop.details.name} till={till} ask={replace} />
              )
            ) : (
              <Waiting
                key={asked.link}
                asked={asked}
                hide={() => replace()}
                done={() => {
                  forget(asked);
                  ask(undefined);
                }}
              />
            )}
            <ShopWarnings shop={shop} />
            {publicKey !== "" && !shop.details.keys.includes(publicKey) && (
              <p className="note bad">
                {t("The shop has removed this till, so nobody can pay its invoices.")}
              </p>
            )}
            <p className="dim">
              {rich("Payments to shop {merchant} go to <address>{payout}</address>.", {
                merchant: shop.merchant,
                payout: shop.details.payout,
              })}
            </p>
          </div>
          <section>
            <p className="dim">
              {t("{paid} USDM were paid, and {refunded} refunded.", {
                paid: format(BigInt(shop.paid), 6),
                refunded: format(BigInt(shop.refunded), 6),
              })}
            </p>
            <MerchantPayments merchant={shop} />
            {leave}
          </section>
        </div>
      )}
    </Answer>
  );
}

type ChangedProps = { till: Till; shop: MerchantResponse; accept: () => void };

/** Stops the till until its user agrees to the new payout address or owner. */
function Changed({ till: { seen }, shop: { details }, accept }: ChangedProps) {
  return (
    <section className="slip stack">
      <h1>{rich("<bdi>{name}</bdi> has changed", { name: details.name })}</h1>
      {seen?.payout !== details.payout && (
        <p className="note bad" role="alert">
          {rich(
            "Its payout address was <address>{before}</address>, and is now <address>{after}</address>.",
            { before: seen?.payout, after: details.payout },
          )}
        </p>
      )}
      {seen?.owner !== details.owner && (
        <p className="note bad" role="alert">
          {rich("Its owner was <address>{before}</address>, and is now <address>{after}</address>.", {
            before: seen?.owner,
            after: details.owner,
          })}
        </p>
      )}
      <p>{t("Check with the shop owner before you continue.")}</p>
      <button type="button" className="button quiet" onClick={accept}>
        {t("Accept the change")}
      </button>
    </section>
  );
}

type WaitingProps = { asked: Asked; hide: () => void; done: () => void };

function Waiting({ asked: { invoice, link, details = {} }, hide, done }: WaitingProps) {
  const { network } = useApp();
  const now = useNextTime();
  const { merchant, id, expiry } = invoice;
  const answer = useAnswer(network.query("payments", { invoice: { merchant, id } }));
  const payment = answer.value?.payment;

  const amount = invoiceAmount(invoice);
  const over = now > expiry;
  const paid = payment && settles(payment, invoice);
  return (
    <section className="slip stack">
      <h1>{paid ? t("{amount} paid", { amount }) : amount}</h1>
      <DetailList of={details} />
      {paid ? (
        <p className="note good" role="status">
          {rich("<b>The money is at the address below.</b> Invoice {id}.", { id })}
        </p>
      ) : payment ? (
        <p className="note bad" role="alert">
          {rich(
            "<b>Not paid.</b> Invoice {id} was paid with {amount} instead. A till key of this shop signed that amount, and may be stolen.",
            { id, amount: invoiceAmount(payment) },
          )}
        </p>
      ) : answer.value === undefined ? (
        <Answer of={answer} height="20rem">
          {() => null}
        </Answer>
      ) : over ? (
        <Answer of={answer}>
          {() => answer.error === undefined && <p className="note bad">{t("This invoice has expired.")}</p>}
        </Answer>
      ) : (
        <>
          <Qr text={link} name={t("Payment link for {amount}", { amount })} />
          <p className="dim">
            {t("Scan it with a phone. Valid for {duration}.", { duration: formatCountdown(expiry - now) })}
          </p>
          <CopyButton text={link}>{t("Copy the link")}</CopyButton>
        </>
      )}
      {payment && (
        <dl className="facts-list">
          <ShopRow merchant={merchant} />
          <Row name={t("Fee")} value={invoiceAmount({ usdm: payment.fee })} />
          <Row
            name={t("Received after the fee")}
            value={invoiceAmount({ usdm: String(BigInt(payment.usdm) - BigInt(payment.fee)) })}
          />
          <Row name={t("Payer")} value={payment.payer} />
        </dl>
      )}
      <button
        type="button"
        className={payment || over ? "button main" : "button quiet"}
        onClick={payment ? done : hide}
      >
        {payment || over ? t("Next customer") : t("Hide")}
      </button>
    </section>
  );
}
