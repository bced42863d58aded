import type { Transaction } from "mars-sdk";
import type { ReactNode } from "preact/compat";
import { Link } from "wouter-preact";
import { invoiceAmount } from "../../actions/pay-invoice";
import { nameOf } from "../../chain/describe";
import { accountSearches } from "../../chain/history";
import { rich, t } from "../../i18n";
import { useApp } from "../../state/hooks";
import { Icon, type IconName } from "../../ui/marks";
import { summaryOf } from "../activity/entry";
import { History } from "../activity/history";
import { PaidPrice, PaidShop } from "../activity/shop-payment";
import { useRecord } from "../activity/use-reader";
import { BlockTime } from "../figures/block-time";
import { formatChange } from "../forms/receipt";
import { isSamePayee, type Recipient, useRecipients } from "../send/use-recipients";

/** An account's history as a bank's app shows it: who, when and how much. */
export default function WalletHistory({ address }: { address: string }) {
  const { network } = useApp();
  const [recipients = []] = useRecipients(address);
  return (
    <History
      queries={accountSearches(network, address)}
      pageSize={5}
      account={address}
      entry={(each) => <Line key={each.hash} of={each} you={address} recipients={recipients} />}
    />
  );
}

function Line({ of, you, recipients }: { of: Transaction; you: string; recipients: Recipient[] }) {
  const { network } = useApp();
  const record = useRecord(of, you);
  const { outcome, isOwn, actions, changes, counterparty, memo, payment, refund } = record;
  const row = (icon: IconName, title: ReactNode, end?: ReactNode) => (
    <li>
      <Link href={`/tx/${of.hash}`} className="row-link">
        <span className="disc">
          <Icon name={icon} />
        </span>
        <span className="row-text">
          <span>{title}</span>
          <span className="dim">
            <BlockTime height={Number(of.height)} />
          </span>
        </span>
        {end && <span className="row-end">{end}</span>}
      </Link>
    </li>
  );
  const sums = changes.map((each) => (
    <b key={each.asset.key} className={each.amount > 0n ? "gain" : undefined}>
      {formatChange(each)}
    </b>
  ));
  const shop = <PaidShop of={record} you={you} />;
  if (isOwn && payment?.buyer === you) {
    // A payment from another chain takes nothing from the balances here.
    const end = (
      <>
        {changes.some(({ amount }) => amount < 0n) ? sums : <b>{invoiceAmount(payment)}</b>}
        <PaidPrice of={payment} />
      </>
    );
    return row("shop", shop, end);
  }
  const isIncome = !isOwn && actions.length === 1 && changes.some(({ amount }) => amount > 0n);
  if (isIncome && payment?.payout === you) return row("shop", shop, sums);
  if (isIncome && refund) return row("shop", rich("Refund from {shop}", { shop }), sums);
  if (counterparty === undefined)
    return row(outcome === "done" ? "trade" : "close", summaryOf(record), !isOwn && sums);
  // An address with a memo is an exchange's, so money from it may come from any of its customers.
  const payee = { address: counterparty, memo: isOwn ? memo : "" };
  const known = recipients.find((each) => each.name && isSamePayee(each, payee));
  // Coins of another chain pass through an account of the transfer module.
  const crosses = of.tx_result.events.some(({ type }) => type.endsWith("_packet"));
  const name = crosses ? t("another chain") : (known?.name ?? nameOf(network, counterparty));
  return changes.some(({ amount }) => amount > 0n)
    ? row("receive", rich("From <bdi>{name}</bdi>", { name }), sums)
    : row("send", rich("To <bdi>{name}</bdi>", { name }), sums);
}
