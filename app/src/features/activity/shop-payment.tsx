// What the history adds to the payment of an invoice.

import { type Event, findEvents, type Network } from "mars-sdk";
import { formatLocal } from "../../actions/invoice-details";
import { buyerOf, invoiceName } from "../../actions/pay-invoice";
import { nameWarning } from "../../actions/shop-name";
import { t } from "../../i18n";
import { useApp, useLoad } from "../../state/hooks";
import { useFindPurchase } from "../payments/purchases";
import { ShopName } from "../payments/shop";

type Payment = { buyer: string; payout: string; merchant: number; id: string; usdm: string };

/** The invoice that a transaction paid, if it paid exactly one. */
export function paymentIn(network: Network, events: Event[]): Payment | undefined {
  if (!network.has("payments")) return undefined;
  const [paid, other] = findEvents(events, network.address("payments"), "mars_payment");
  if (!paid || other) return undefined;
  return {
    buyer: buyerOf(network, paid),
    payout: paid.payout,
    merchant: Number(paid.merchant),
    id: paid.invoice,
    usdm: paid.usdm,
  };
}

/** With `owner`, only that account's shop and invoice are named: a stranger's shop can pay out to anybody. */
export function PaidShop({ of: { merchant, id }, owner }: { of: Payment; owner?: string | undefined }) {
  const { live, network } = useApp();
  const read = () => live.query(network.query("payments", { merchant: { merchant } }));
  const shop = useLoad(["shop", merchant], read).value;
  const isOwned = owner !== undefined && shop?.details.owner === owner;
  // A list has no room for the warning that the invoice gave.
  const name =
    shop && (!owner || isOwned) && !nameWarning(shop.details.name) ? (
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

export function PaidPrice({ of }: { of: Omit<Payment, "payout"> }) {
  const price = useFindPurchase()(of.buyer, of)?.price;
  return price && <span className="dim">{formatLocal(price)}</span>;
}
