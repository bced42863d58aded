// CSV files that are safe to print, and to open in a spreadsheet.

/** Where a formula could begin. A spreadsheet that expects another separator starts a cell after it. */
const BEFORE_FORMULA = /(^|[;\t\r\n])(?=(?:[^\S\t\r\n]|")*[=+\-@＝＋－＠])/gu;
const CONTROLS = /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;
/** Excel shows a longer number with an exponent. */
const MAX_DIGITS = 11;
const MONTHS = "january february march april may june july august september october november december";
/** The other words that can be part of a number, a date or a time. */
const NOTATION = "e t z a p am pm 年 月 日";

/** Writes characters that control a terminal or reorder a line in JSON's notation, like `\u001b`. */
export const escapeControls = (text: string): string =>
  text.replace(CONTROLS, (each) => `\\u${each.charCodeAt(0).toString(16).padStart(4, "0")}`);

const isNotation = (word: string): boolean =>
  NOTATION.split(" ").includes(word) ||
  (word.length >= 3 && MONTHS.split(" ").some((month) => month.startsWith(word)));

function wouldChange(id: string): boolean {
  if (/^\d*$/.test(id)) return id.startsWith("0") || id.length > MAX_DIGITS;
  const isValue = /\p{N}/u.test(id) && (id.match(/\p{Alphabetic}+/gu) ?? []).every(isNotation);
  return isValue || id.startsWith("'") || ["true", "false"].includes(id.trim());
}

/** Puts an apostrophe before an id that a spreadsheet would change, as from `00123` to 123. */
export const asText = (id: string): string => (wouldChange(id.toLowerCase()) ? `'${id}` : id);

function cell(text: string): string {
  const inert = text.replace(/[^\t\r\n]+/g, escapeControls).replace(BEFORE_FORMULA, "$1'");
  return /[",;\t\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}

/**
 * Rows as CSV. Text that a spreadsheet would run as a formula gets an apostrophe in front. Line breaks and tabs are
 * quoted, and other control characters escaped.
 */
export const toCsv = (rows: readonly (readonly string[])[]): string =>
  rows.map((row) => `${row.map(cell).join(",")}\n`).join("");
