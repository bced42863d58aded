// A statement as a file, with the same bytes that marsd prints.

import { formatUnits } from "../amount.js";
import { asText, escapeControls, toCsv } from "../csv.js";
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

/** `excel` is CSV in which an invoice id or a reference like `00123` is marked as text. */
export type StatementFormat = "csv" | "excel" | "json";

function cell(row: StatementRow, column: keyof StatementRow, format: StatementFormat): string {
  const text = String(row[column] ?? "");
  if (format === "excel" && ["invoice", "reference"].includes(column)) return asText(text);
  return ["paid", "fee", "received", "refunded"].includes(column) ? formatUnits(BigInt(text), 6) : text;
}

/** Each row is one line. */
const csv = ({ rows }: Statement, format: StatementFormat): string =>
  toCsv([COLUMNS, ...rows.map((row) => COLUMNS.map((column) => escapeControls(cell(row, column, format))))]);

function json(statement: Statement): string {
  const keys = [...Object.keys(statement), ...Object.keys(statement.totals), ...COLUMNS].sort();
  return `${JSON.stringify(statement, keys, 2).split("\n").map(escapeControls).join("\n")}\n`;
}

/** The file's name, media type and content. The name says whether the statement can still change. */
export function statementFile(
  statement: Statement,
  format: StatementFormat,
): { name: string; type: string; text: string } {
  const { merchant, from, to, status } = statement;
  const name = `shop-${merchant}_${from}_${to}_${status}`;
  return format === "json"
    ? { name: `${name}.json`, type: "application/json", text: json(statement) }
    : { name: `${name}.csv`, type: "text/csv", text: csv(statement, format) };
}
