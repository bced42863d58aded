import type { AssetAmount } from "mars-sdk";
import { Fragment } from "preact/compat";
import { Link } from "wouter-preact";
import { invoiceName } from "../../actions/pay-invoice";
import { formatAmount } from "../../actions/preview";
import type { TransactionRecord } from "../../chain/record";
import { listOf, t } from "../../i18n";
import { formatExact } from "../../money/amount";
import { useAnswer, useApp } from "../../state/hooks";
import { Row } from "../../ui/row";

export const formatChange = ({ asset, amount }: AssetAmount): string =>
  `${amount > 0n ? "+" : ""}${formatExact(amount, asset.decimals, 2).replace("-", "−")} ${asset.symbol}`;

/** The facts of a transaction's record, with full addresses and every digit. */
export function Receipt({ of, withSender = false }: { of: TransactionRecord; withSender?: boolean }) {
  const { sender, shops, recipients, changes, memo, fee, proposal: id } = of;
  const invoice = of.payment ?? of.refund;
  return (
    <dl className="facts-list">
      {withSender && sender && <Row name={t("Sender")} value={sender} />}
      {shops.map((each) => (
        <ShopRow key={each} merchant={each} />
      ))}
      {invoice && <Row name={t("Invoice")} value={invoiceName(invoice.id)} />}
      {recipients.map(({ address, got }) => (
        <Fragment key={`${address} ${!got}`}>
          <Row name={got ? t("Recipient") : t("Recipient on another chain")} value={address} />
          {got && (
            <Row name={t("Amount received")} value={listOf(got.map(formatAmount)) || t("No listed asset")} />
          )}
        </Fragment>
      ))}
      {id && (
        <Row
          name={t("Proposal")}
          value={<Link href={`/dao/${id}`}>{t("Open proposal {id}", { id })}</Link>}
        />
      )}
      {memo && <Row name={t("Memo")} value={<bdi translate={false}>{memo}</bdi>} />}
      {changes.length > 0 && <Row name={t("Balance change")} value={listOf(changes.map(formatChange))} />}
      {fee.length > 0 && <Row name={t("Fee paid")} value={listOf(fee.map(formatAmount))} />}
    </dl>
  );
}

function ShopRow({ merchant }: { merchant: number }) {
  const shop = useAnswer(useApp().network.query("payments", { merchant: { merchant } })).value;
  return shop && <Row name={t("Shop {merchant}", { merchant })} value={shop.details.name} />;
}
