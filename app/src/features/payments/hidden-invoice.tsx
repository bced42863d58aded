import { parseLink } from "mars-sdk";
import { useEffect } from "preact/compat";
import { formatLocal } from "../../actions/invoice-details";
import { invoiceAmount, invoiceName } from "../../actions/pay-invoice";
import { rich, t } from "../../i18n";
import { formatTime } from "../../money/time";
import { useLive, useNextTime } from "../../state/hooks";
import type { Asked } from "./till-invoice";
import { useSettlement } from "./use-settlement";

type Props = { asked: Asked; show: () => void; forget: () => void };

/** An invoice whose code is off the screen. Nothing can revoke it, so the till watches it until it expires. */
export function HiddenInvoice({ asked: { invoice, link, details }, show, forget }: Props) {
  const now = useNextTime();
  const { block } = useLive();
  const { id, expiry } = invoice;
  const { value, height = 0 } = useSettlement(parseLink(link));
  const { payment, paid } = value ?? {};
  // Only an answer from after the expiry proves that nobody paid at the last moment.
  const lapsed = !payment && block !== undefined && block.time > expiry && height >= block.height;
  useEffect(() => {
    if (lapsed) forget();
  }, [lapsed, forget]);
  const amount = details?.price
    ? `${formatLocal(details.price)} (${invoiceAmount(invoice)})`
    : invoiceAmount(invoice);
  if (!payment) {
    if (now > expiry) return null;
    return (
      <p className="note small">
        {t("The hidden invoice for {amount} can still be paid until {time}.", {
          amount,
          time: formatTime(expiry, now),
        })}{" "}
        <button type="button" className="plain" onClick={show}>
          {t("Show it again")}
        </button>
      </p>
    );
  }
  return (
    <div className={!paid ? "note bad" : payment.refunded === "0" ? "note good" : "note"} role="alert">
      {paid && payment.refunded !== "0" ? (
        rich("<b>The hidden invoice for {amount} was paid, and {refunded} were refunded.</b>", {
          amount,
          refunded: invoiceAmount({ usdm: payment.refunded }),
        })
      ) : paid ? (
        rich(
          "<b>The hidden invoice for {amount} was paid.</b> Invoice {id}, {time}. Do not charge for it again.",
          {
            amount,
            id: invoiceName(id),
            time: formatTime(payment.time, now),
          },
        )
      ) : (
        <b>{t("A hidden invoice was not paid. Another one with its ID was paid instead.")}</b>
      )}
      <div className="row">
        <button type="button" className="button quiet" onClick={show}>
          {t("Show the receipt")}
        </button>
        <button type="button" className="button quiet" onClick={forget}>
          {t("Dismiss")}
        </button>
      </div>
    </div>
  );
}
