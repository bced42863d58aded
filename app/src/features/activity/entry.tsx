import type { Transaction } from "mars-sdk";
import { Link } from "wouter-preact";
import type { TransactionRecord } from "../../chain/record";
import { t } from "../../i18n";
import { BlockTime } from "../figures/block-time";
import { PaidPrice, PaidShop } from "./shop-payment";
import { useRecord } from "./use-reader";

/** Borrowing, for example, takes two sentences. */
const SENTENCES = 2;

export function summaryOf({ outcome, actions }: TransactionRecord): string {
  const count = actions.length - SENTENCES;
  const first = actions.slice(0, SENTENCES).join(" · ") || t("Transaction");
  const action = count > 0 ? `${first} ${t("and {count} more", { count })}` : first;
  if (outcome === "done") return action;
  return `${outcome === "failed" ? t("Failed") : t("Outcome not confirmed")}: ${action}`;
}

/** A transaction in sentences. */
export function Entry({ of, you }: { of: Transaction; you: string }) {
  const record = useRecord(of, you);
  const { isOwn, payment, refund } = record;
  return (
    <li>
      <Link href={`/tx/${of.hash}`}>{summaryOf(record)}</Link>
      {(payment ?? refund) && (
        <span className="dim">
          <PaidShop of={record} you={you} />
        </span>
      )}
      {isOwn && payment?.buyer === you && <PaidPrice of={payment} />}
      <span className="dim">
        <BlockTime height={Number(of.height)} />
      </span>
    </li>
  );
}
