// What the history adds to the payment of an invoice.

import { type Event, findEvents, type Network } from "mars-sdk";
import { formatLocal } from "../../actions/invoice-details";
import { buyerOf } from "../../actions/pay-invoice";
import { nameWarning } from "../../actions/shop-name";
import { t } from "../../i18n";
import { useApp, useLoad } from "../../state/hooks";
import { usePurchase } from "../payments/purchases";
import { ShopName } from "../payments/shop";

type Payment = { buyer: string; merchant: number; id: string; usdm: string };

/** The invoice that a transaction paid, if it paid exactly one. */
export function paymentIn(network: Network, events: Event[]): Payment | undefined {
  if (!network.has("payments")) return undefined;
  const [paid, other] = findEvents(events, network.address("payments"), "mars_payment");
  if (!paid || other) return undefined;
  return {
    buyer: buyerOf(network, paid),
    merchant: Number(paid.merchant),
    id: paid.invoice,
    usdm: paid.usdm,
  };
}

export function PaidShop({ of: { merchant } }: { of: Payment }) {
  const { live, network } = useApp();
  const read = () => live.query(network.query("payments", { merchant: { merchant } }));
  const shop = useLoad(["shop", merchant], read).value;
  // A list has no room for the warning that the invoice gave.
  return shop && !nameWarning(shop.details.name) ? (
    <ShopName shop={shop} />
  ) : (
    t("Shop {merchant}", { merchant })
  );
}

export function PaidPrice({ of }: { of: Payment }) {
  const price = usePurchase(of.buyer, of)?.price;
  return price && <span className="dim">{formatLocal(price)}</span>;
}
