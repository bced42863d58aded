import { type Transaction, usedItsSequence } from "mars-sdk";
import { Link } from "wouter-preact";
import { t } from "../../i18n";
import { useAccount, useApp } from "../../state/hooks";
import { useDropNames } from "../distribution/use-drops";
import { BlockTime } from "../figures/block-time";
import { PaidPrice, PaidShop, paymentIn } from "./shop-payment";
import { useReader } from "./use-reader";

/** Borrowing, for example, takes two sentences. */
const SENTENCES = 2;

export function summaryOf({ tx_result }: Transaction, told: string[]): string {
  if (tx_result.code && usedItsSequence(tx_result)) return t("Failed transaction");
  const first = told.slice(0, SENTENCES).join(" · ") || t("Transaction");
  const count = told.length - SENTENCES;
  return count > 0 ? `${first} ${t("and {count} more", { count })}` : first;
}

/** A transaction in sentences. */
export function Entry({ of }: { of: Transaction }) {
  const { network } = useApp();
  const you = useAccount()?.address;
  const payment = paymentIn(network, of.tx_result.events);
  const { isOwn, concernsYou, told } = useReader(you)(of.tx_result.events, useDropNames(of.tx_result.events));
  return (
    <li>
      <Link href={`/tx/${of.hash}`}>{summaryOf(of, told)}</Link>
      {payment && (
        <span className="dim">
          <PaidShop of={payment} owner={concernsYou && !isOwn ? you : undefined} />
        </span>
      )}
      {payment && payment.buyer === you && <PaidPrice of={payment} />}
      <span className="dim">
        <BlockTime height={Number(of.height)} />
      </span>
    </li>
  );
}
