import type { Event } from "mars-sdk";
import { formatAmount } from "../../actions/preview";
import { partiesOf } from "../../chain/receipt";
import { listOf, t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { Row } from "../../ui/row";
import { ShopRow } from "./shop-row";

/** The shop, the full addresses and the fee of a transaction. */
export function Receipt({ events, withSender = false }: { events: Event[]; withSender?: boolean }) {
  const { sender, shops, recipients, isRemote, fee } = partiesOf(useApp().network, events);
  return (
    <dl className="facts-list">
      {withSender && sender && <Row name={t("Sender")} value={sender} />}
      {shops.map((each) => (
        <ShopRow key={each} merchant={each} />
      ))}
      {recipients.map((each) => (
        <Row key={each} name={isRemote ? t("Recipient on another chain") : t("Recipient")} value={each} />
      ))}
      {fee.length > 0 && <Row name={t("Fee paid")} value={listOf(fee.map(formatAmount))} />}
    </dl>
  );
}
