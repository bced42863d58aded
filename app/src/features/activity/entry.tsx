import { type Event, type Network, type Transaction, usedItsSequence } from "mars-sdk";
import { Link } from "wouter-preact";
import { describe } from "../../chain/describe";
import { t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";
import { BlockTime } from "../figures/block-time";
import { PaidPrice, PaidShop, paymentIn } from "./shop-payment";

/** Borrowing, for example, takes two sentences. */
const SENTENCES = 2;

export function summaryOf(network: Network, { tx_result }: Transaction, you: string | undefined): string {
  if (tx_result.code && usedItsSequence(tx_result)) return t("Failed transaction");
  // One transaction of a keeper can concern many accounts, so the reader's part comes first.
  const isYours = ({ attributes }: Event) => Number(attributes.some(({ value }) => value === you));
  const events = tx_result.events.toSorted((a, b) => isYours(b) - isYours(a));
  const told = describe(network, events, you);
  const first = told.slice(0, SENTENCES).join(" · ") || t("Transaction");
  const count = told.length - SENTENCES;
  return count > 0 ? `${first} ${t("and {count} more", { count })}` : first;
}

/** A transaction in sentences. */
export function Entry({ of }: { of: Transaction }) {
  const { network } = useApp();
  const you = useAccount()?.address;
  const payment = paymentIn(network, of.tx_result.events);
  return (
    <li>
      <Link href={`/tx/${of.hash}`}>{summaryOf(network, of, you)}</Link>
      {payment && (
        <span className="dim">
          <PaidShop of={payment} />
        </span>
      )}
      {payment && payment.buyer === you && <PaidPrice of={payment} />}
      <span className="dim">
        <BlockTime height={Number(of.height)} />
      </span>
    </li>
  );
}
