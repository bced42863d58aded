import { type Invoice, type InvoiceDetails, parseLink } from "mars-sdk";
import { invoiceAmount, invoiceName } from "../../actions/pay-invoice";
import { rich, t } from "../../i18n";
import { formatCountdown } from "../../money/time";
import { useNextTime } from "../../state/hooks";
import { CopyButton } from "../../ui/copy-button";
import { Qr } from "../../ui/qr";
import { Row } from "../../ui/row";
import { Answer } from "../figures/answer";
import { DetailList } from "./invoice-details";
import { PriceTag } from "./price-tag";
import { useSettlement } from "./use-settlement";

export type Asked = { invoice: Invoice; link: string; details?: InvoiceDetails };

type Props = { asked: Asked; payable: boolean; hide: () => void; done: () => void };

/** An invoice on the till's screen: its code, and then whether it was paid. */
export function TillInvoice({ asked: { invoice, link, details = {} }, payable, hide, done }: Props) {
  const now = useNextTime();
  const { id, expiry } = invoice;
  const answer = useSettlement(parseLink(link));
  const { payment, paid } = answer.value ?? {};
  const over = now > expiry;
  return (
    <section className="slip stack">
      <PriceTag usdm={invoice.usdm} price={details.price} payment={payment && paid ? payment : undefined} />
      {paid ? (
        <p className="dim small">{t("Invoice {id}", { id: invoiceName(id) })}</p>
      ) : payment ? (
        <p className="note bad" role="alert">
          {payment.usdm === invoice.usdm
            ? rich(
                "<b>Not paid.</b> Another invoice with the same ID was paid instead, so this one must be issued again.",
              )
            : rich(
                "<b>Not paid.</b> Invoice {id} was paid with {amount} instead. A till key of this shop signed that amount, and may be stolen.",
                { id: invoiceName(id), amount: invoiceAmount(payment) },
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
        payable && (
          <>
            <Qr text={link} name={t("Payment link for {amount}", { amount: invoiceAmount(invoice) })} />
            <p className="dim small">
              {t("Scan it with a phone. Valid for {duration}.", { duration: formatCountdown(expiry - now) })}
            </p>
            <CopyButton text={link}>{t("Copy the link")}</CopyButton>
          </>
        )
      )}
      <DetailList of={details} />
      {paid && payment && payment.fee !== "0" && (
        <dl className="facts-list">
          <Row name={t("Fee")} value={invoiceAmount({ usdm: payment.fee })} />
          <Row
            name={t("Received after the fee")}
            value={invoiceAmount({ usdm: String(BigInt(payment.usdm) - BigInt(payment.fee)) })}
          />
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
