// Amounts are whole numbers of base units, never floats. They are rounded down, and formatted only here.

/** Thousands that are set apart by commas, or by spaces. */
const GROUPED = /^[1-9]\d{0,2}(?:(?:,\d{3})+(?=\.|$)|(?:\s\d{3})+(?=[.,]|$))/;

/** An amount in base units, or what is wrong with it. A comma that does not group thousands is the decimal point. */
export function parseAmount(typed: string, decimals: number): bigint | string {
  const clean = typed
    .trim()
    .replace(GROUPED, (whole) => whole.replace(/\D/g, ""))
    .replace(",", ".");
  if (clean === "") return "Enter an amount.";
  const match = /^(\d*)(?:\.(\d*))?$/.exec(clean);
  if (match === null || clean === ".") return "Use digits and one decimal point only.";
  const [, whole = "", part = ""] = match;
  if (part.length > decimals) return `This asset has ${decimals} decimals at most.`;
  return BigInt((whole || "0") + part.padEnd(decimals, "0"));
}

/** An amount that the user entered. Where decimals are written with a comma, 4,500 has two readings and is refused. */
export function parseTyped(typed: string, decimals: number, locale?: string): bigint | string {
  const [, whole, part] = /^([1-9]\d{0,2}),(\d{3})$/.exec(typed.trim()) ?? [];
  const ambiguous = whole !== undefined && (0.5).toLocaleString(locale).includes(",");
  return ambiguous ? `Write ${whole}${part} or ${whole}.${part}.` : parseAmount(typed, decimals);
}

const grouped = (digits: string) => digits.replace(/\B(?=(\d{3})+$)/g, ",");

/** All digits: 1,234.5 */
export function formatExact(units: bigint, decimals: number): string {
  const digits = units.toString().padStart(decimals + 1, "0");
  const whole = grouped(digits.slice(0, digits.length - decimals));
  const part = decimals === 0 ? "" : digits.slice(-decimals).replace(/0+$/, "");
  return part === "" ? whole : `${whole}.${part}`;
}

/** Rounded down to `places`, so that the amount shown can always be paid: 1,234.50, or `<0.01`. */
export function format(units: bigint, decimals: number, places = 2): string {
  const kept = Math.min(places, decimals);
  const cut = units / 10n ** BigInt(decimals - kept);
  if (cut === 0n && units > 0n) return `<${kept === 0 ? "1" : `0.${"1".padStart(kept, "0")}`}`;
  const digits = cut.toString().padStart(kept + 1, "0");
  if (kept === 0) return grouped(digits);
  return `${grouped(digits.slice(0, -kept))}.${digits.slice(-kept)}`;
}

/** Rounded down to six significant digits, but not to less than two decimals. */
export function formatSignificant(units: bigint, decimals: number): string {
  const digits = units.toString().length;
  const cut = 10n ** BigInt(Math.max(0, Math.min(digits - 6, decimals - 2)));
  return formatExact((units / cut) * cut, decimals);
}

/** `part` divided by `whole`, 0 to 1. For drawing only. */
export function ratio(part: bigint, whole: bigint): number {
  if (whole <= 0n) return 0;
  return Math.min(1, Number((part * 1_000_000n) / whole) / 1_000_000);
}

export const min = (first: bigint, ...others: bigint[]) => others.reduce((a, b) => (b < a ? b : a), first);
export const max = (first: bigint, ...others: bigint[]) => others.reduce((a, b) => (b > a ? b : a), first);

const ONE = 10n ** 18n;
/** A decimal of the chain (`"0.25"`) in units of 10^-18; 0 if it is invalid. */
export function parseDecimal(text: string): bigint {
  const units = parseAmount(text, 18);
  return typeof units === "bigint" ? units : 0n;
}

/** A price in dollars with two to four decimals; below a cent, six significant digits. */
export function formatPrice(price: string): string {
  const units = parseDecimal(price);
  if (units < ONE / 100n) return formatSignificant(units, 18);
  return format(units, 18, 4).replace(/(\.\d\d)00$/, "$1");
}

/** Basis points as percent: 12.5 % */
export function percent(points: bigint | number): string {
  return `${formatExact(BigInt(points), 2)}\u00a0%`;
}

/** One amount as a part of another: 1.63 % */
export function formatShare(of: bigint, whole: bigint): string {
  return whole === 0n ? "0\u00a0%" : `${format((of * 10n ** 10n) / whole, 8)}\u00a0%`;
}

/** A whole number with commas. */
export const formatCount = (number: number | bigint) => grouped(number.toString());
