// A merchant's payments and refunds in a period. marsd follows the same rules: tests/vectors/statements.json.

import { settles } from "../checkout/settlement.js";
import type { Network } from "../network.js";
import type { Rpc } from "../rpc.js";
import type { PaymentResponse } from "../schema/payments.js";
import { type Ledger, readLedger } from "./ledger.js";
import { clockIn, parsePeriod } from "./period.js";

export { type StatementFormat, statementFile } from "./files.js";
export { InvalidPeriod } from "./period.js";

/** What a till knows about an invoice, and the chain does not. `usdm` is the amount that it charged, in uusdm. */
export type StatementSale = {
  usdm: string;
  /** With this and `publicKey`, a payment of another invoice with the same id and amount gets no details. */
  expiry?: number | undefined;
  /** That of the till that signed the invoice. */
  publicKey?: string | undefined;
  reference?: string | undefined;
  price?: { currency: string; amount: string; rate: string } | undefined;
};

export type StatementRequest = {
  merchant: number;
  /** `2026`, `2026-01`, `2026-01-31`, or a range that includes both ends: `2026-01..2026-03`. */
  period: string;
  /** An IANA name, such as `Asia/Tokyo`. Default: `UTC`. */
  timeZone?: string | undefined;
  /** By invoice id. */
  sales?: Record<string, StatementSale>;
};

/** In uusdm. `received` is `paid` less `fee`. */
export type StatementAmounts = { paid: string; fee: string; received: string; refunded: string };

export type StatementRow = StatementAmounts & {
  type: "payment" | "refund" | "undated_refund";
  time: string | null;
  time_utc: string | null;
  payment: number;
  invoice: string;
  /** The payer, or the recipient of a refund. */
  account: string;
  reference: string | null;
  currency: string | null;
  local_amount: string | null;
  rate: string | null;
};

export type Statement = {
  chain_id: string;
  merchant: number;
  from: string;
  to: string;
  time_zone: string;
  /** A `closed` statement never changes. It is `open` until the chain has a block after the period. */
  status: "open" | "closed";
  rows: StatementRow[];
  /** `net` is `received` less `refunded`, and can be negative. */
  totals: StatementAmounts & { net: string };
};

type Entry = { type: StatementRow["type"]; time: number; payment: PaymentResponse; usdm: bigint };

/** Oldest first. An undated refund takes the time of its payment, so that it counts in exactly one period. */
function entriesOf({ payments, refunds }: Ledger): Entry[] {
  const firstRefunds = new Map(refunds.toReversed().map((refund) => [refund.payment, refund]));
  const entries: Entry[] = [];
  for (const payment of payments) {
    entries.push({ type: "payment", time: payment.time, payment, usdm: BigInt(payment.usdm) });
    const first = firstRefunds.get(payment.payment);
    const usdm = first ? BigInt(first.refunded) - BigInt(first.usdm) : BigInt(payment.refunded);
    if (usdm > 0n) entries.push({ type: "undated_refund", time: payment.time, payment, usdm });
  }
  for (const { payment: number, time, usdm } of refunds) {
    // It is missing if it was made while the refunds were being read.
    const payment = payments[number - 1];
    if (payment) entries.push({ type: "refund", time, payment, usdm: BigInt(usdm) });
  }
  return entries.sort((a, b) => a.time - b.time);
}

function rowOf({ type, time, payment, usdm }: Entry, localTime: string, sale?: StatementSale): StatementRow {
  const [isPayment, isDated] = [type === "payment", type !== "undated_refund"];
  const [paid, fee, refunded] = isPayment ? [usdm, BigInt(payment.fee), 0n] : [0n, 0n, usdm];
  const known = sale && settles(payment, sale) ? sale : undefined;
  return {
    type,
    time: isDated ? localTime : null,
    time_utc: isDated ? new Date(time * 1000).toISOString().replace(".000", "") : null,
    payment: payment.payment,
    invoice: payment.invoice,
    paid: `${paid}`,
    fee: `${fee}`,
    received: `${paid - fee}`,
    refunded: `${refunded}`,
    account: isPayment ? payment.payer : payment.refund_to,
    reference: known?.reference ?? null,
    currency: known?.price?.currency ?? null,
    local_amount: isPayment ? (known?.price?.amount ?? null) : null,
    rate: known?.price?.rate ?? null,
  };
}

function totalsOf(rows: StatementRow[]): Statement["totals"] {
  const sum = (column: keyof StatementAmounts) =>
    rows.reduce((total, row) => total + BigInt(row[column]), 0n);
  return {
    paid: `${sum("paid")}`,
    fee: `${sum("fee")}`,
    received: `${sum("received")}`,
    refunded: `${sum("refunded")}`,
    net: `${sum("received") - sum("refunded")}`,
  };
}

/**
 * Reads a statement through a `Mars`. It needs no key and no past block. Throws `InvalidPeriod`.
 *
 * @example
 * ```ts
 * import { readStatement, statementFile } from "mars-sdk";
 *
 * const statement = await readStatement(mars, { merchant: 1, period: "2026-01", timeZone: "Asia/Tokyo" });
 * if (statement.status !== "closed") console.warn("This statement can still change.");
 * const { name, text } = statementFile(statement, "csv");
 * ```
 */
export async function readStatement(
  { rpc, network }: { rpc: Rpc; network: Network },
  { merchant, period, timeZone = "UTC", sales = {} }: StatementRequest,
): Promise<Statement> {
  const { from, to } = parsePeriod(period);
  const clock = clockIn(timeZone.trim());
  const ledger = await readLedger(rpc, network, merchant);
  const rows = entriesOf(ledger).flatMap((entry) => {
    const time = clock(entry.time);
    const day = time.slice(0, 10);
    return from <= day && day <= to ? rowOf(entry, time, sales[entry.payment.invoice]) : [];
  });
  const isOpen = clock(ledger.time).slice(0, 10) <= to;
  return {
    chain_id: network.file.chain_id,
    merchant,
    from,
    to,
    time_zone: timeZone.trim(),
    status: isOpen ? "open" : "closed",
    rows,
    totals: totalsOf(rows),
  };
}
