// CSV files that are safe to open in a spreadsheet.

/** Where a formula could begin. A spreadsheet that expects another separator starts a cell after it. */
const BEFORE_FORMULA = /(^|[;\t\r\n])(?=[\s\p{Cc}"]*[=+\-@＝＋－＠])/gu;

function cell(text: string): string {
  const inert = text.replace(BEFORE_FORMULA, "$1'");
  return /[",;\t\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}

/** Rows as CSV. Text that a spreadsheet would run as a formula gets an apostrophe in front. */
export const toCsv = (rows: readonly (readonly string[])[]): string =>
  rows.map((row) => `${row.map(cell).join(",")}\n`).join("");
