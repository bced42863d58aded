// A statement as a file, with the same bytes that marsd prints.

import { formatUnits } from "../amount.js";
import { toCsv } from "../csv.js";
import type { Statement, StatementRow } from "./index.js";

const COLUMNS = [
  "time",
  "type",
  "payment",
  "invoice",
  "paid",
  "fee",
  "received",
  "refunded",
  "account",
  "time_utc",
  "reference",
  "currency",
  "local_amount",
  "rate",
] as const;

function cell(row: StatementRow, column: keyof StatementRow): string {
  const text = String(row[column] ?? "");
  return ["paid", "fee", "received", "refunded"].includes(column) ? formatUnits(BigInt(text), 6) : text;
}

const csv = ({ rows }: Statement): string =>
  toCsv([COLUMNS, ...rows.map((row) => COLUMNS.map((column) => cell(row, column)))]);

function json(statement: Statement): string {
  const keys = [...Object.keys(statement), ...Object.keys(statement.totals), ...COLUMNS].sort();
  return `${JSON.stringify(statement, keys, 2)}\n`;
}

/** The file's name, media type and content. The name says whether the statement can still change. */
export function statementFile(
  statement: Statement,
  format: "csv" | "json",
): { name: string; type: string; text: string } {
  const { merchant, from, to, status } = statement;
  const name = `shop-${merchant}_${from}_${to}_${status}.${format}`;
  return format === "csv"
    ? { name, type: "text/csv", text: csv(statement) }
    : { name, type: "application/json", text: json(statement) };
}
