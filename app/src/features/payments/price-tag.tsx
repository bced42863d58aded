import type { LocalPrice } from "mars-sdk";
import { formatLocal } from "../../actions/invoice-details";
import { invoiceAmount } from "../../actions/pay-invoice";
import { t } from "../../i18n";

type Props = { usdm: string; price: LocalPrice | undefined; paid: boolean };

/** What buyer and cashier read at arm's length. The shop sets the rate, so the USDM always stand beside its price. */
export function PriceTag({ usdm, price, paid }: Props) {
  const amount = invoiceAmount({ usdm });
  return (
    <h1 className={paid ? "price-tag paid" : "price-tag"} aria-live="polite">
      {paid && <strong>{t("Paid")}</strong>} <span>{price ? formatLocal(price) : amount}</span>{" "}
      {price && <small>{amount}</small>}
    </h1>
  );
}
