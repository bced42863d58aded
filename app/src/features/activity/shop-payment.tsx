// What the history adds to the payment of an invoice.

import { formatLocal } from "../../actions/invoice-details";
import { invoiceName } from "../../actions/pay-invoice";
import { nameWarning } from "../../actions/shop-name";
import type { Payment, TransactionRecord } from "../../chain/record";
import { t } from "../../i18n";
import { useApp, useLoad } from "../../state/hooks";
import { useFindPurchase } from "../payments/purchases";
import { ShopName } from "../payments/shop";

/**
 * The shop of a payment or a refund. Anybody can have a shop pay or refund to anybody, so it is named only to its owner
 * and to the buyer.
 */
export function PaidShop({
  of: { isOwn, payment, refund },
  you,
}: {
  of: TransactionRecord;
  you: string | undefined;
}) {
  const { live, network } = useApp();
  const findPurchase = useFindPurchase();
  const { merchant = 0, id = "" } = payment ?? refund ?? {};
  const read = () => live.query(network.query("payments", { merchant: { merchant } }));
  const shop = useLoad(["shop", merchant], read).value;
  const readInvoice = () => live.query(network.query("payments", { invoice: { merchant, id } }));
  const paid = useLoad(["refunded", merchant, id], refund && !isOwn ? readInvoice : undefined).value?.payment;
  const isBuyer =
    isOwn || (you && paid && (paid.payer === you || findPurchase(you, { merchant, id, usdm: paid.usdm })));
  const isOwned = you !== undefined && shop?.details.owner === you && payment?.buyer !== you;
  // A list has no room for the warning that the invoice gave.
  const name =
    shop && (isBuyer || isOwned) && !nameWarning(shop.details.name) ? (
      <ShopName shop={shop} />
    ) : (
      t("Shop {merchant}", { merchant })
    );
  return (
    <>
      {name}
      {isOwned && ` · ${t("Invoice {id}", { id: invoiceName(id) })}`}
    </>
  );
}

export function PaidPrice({ of }: { of: Payment }) {
  const price = useFindPurchase()(of.buyer, of)?.price;
  return price && <span className="dim">{formatLocal(price)}</span>;
}
