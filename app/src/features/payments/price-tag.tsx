import type { LocalPrice } from "mars-sdk";
import type { PaymentResponse } from "mars-sdk/schema/payments";
import { useEffect, useRef } from "preact/compat";
import { formatLocal } from "../../actions/invoice-details";
import { invoiceAmount } from "../../actions/pay-invoice";
import { t } from "../../i18n";

type Props = {
  usdm: string;
  price: LocalPrice | undefined;
  /** Only one that settles the invoice. */
  payment: PaymentResponse | undefined;
  /** The buyer on this device did not make it. */
  byAnother?: boolean;
};

/** What buyer and cashier read at arm's length. The shop sets the rate, so the USDM are as large as its price. */
export function PriceTag({ usdm, price, payment, byAnother = false }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  const paid = payment?.refunded === "0" && !byAnother;
  const refund = payment?.refunded === usdm ? t("Refunded") : t("Partly refunded");
  // biome-ignore lint/correctness/useExhaustiveDependencies: it comes into view again when it is paid
  useEffect(() => void heading.current?.scrollIntoView({ block: "nearest" }), [paid]);
  return (
    <h1 ref={heading} className={paid ? "price-tag paid" : "price-tag"} aria-live="polite">
      {payment && <strong>{byAnother ? t("Somebody else paid") : paid ? t("Paid") : refund}</strong>}{" "}
      {price && <span>{formatLocal(price)}</span>} <span>{invoiceAmount({ usdm })}</span>
    </h1>
  );
}
