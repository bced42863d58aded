// Amounts are whole numbers of base units, never floats. They are formatted only here.

import { numberLocale } from "../i18n/language";

export const decimalMark = (locale: string) =>
  (0.5).toLocaleString(locale, { numberingSystem: "latn" }).charAt(1);

const MARK = decimalMark(numberLocale);
const integers = new Intl.NumberFormat(numberLocale, { numberingSystem: "latn" });

/** All digits, the same in every locale, for links and files: 1234.5 */
export function formatPlain(units: bigint, decimals: number): string {
  if (units < 0n) return `-${formatPlain(-units, decimals)}`;
  const unit = 10n ** BigInt(decimals);
  const part = (units % unit).toString().padStart(decimals, "0").replace(/0+$/, "");
  return part === "" ? `${units / unit}` : `${units / unit}.${part}`;
}

/** All digits, and at least `places` decimals: 1,234.5 */
export function formatExact(units: bigint, decimals: number, places = 0): string {
  if (units < 0n) return `-${formatExact(-units, decimals, places)}`;
  const [whole = "", part = ""] = formatPlain(units, decimals).split(".");
  const padded = part.padEnd(places, "0");
  return formatCount(BigInt(whole)) + (padded && MARK + padded);
}

const floorDiv = (units: bigint, step: bigint) => (units < 0n ? units - step + 1n : units) / step;

/** Rounded down to `places`, so that a balance can be spent and a negative one repaid: 1,234.50, or `<0.01`. */
export function format(units: bigint, decimals: number, places = 2): string {
  const kept = Math.min(places, decimals);
  const cut = floorDiv(units, 10n ** BigInt(decimals - kept));
  return cut === 0n && units > 0n ? `<${formatExact(1n, kept)}` : formatExact(cut, kept, kept);
}

/** In uusdm. */
export const CENT = 10_000n;

/** The next multiple of `step`. */
export const roundUp = (units: bigint, step: bigint) => -floorDiv(-units, step) * step;

/** Stands for a figure that is not known, which must never look like 0. */
export const UNKNOWN = "–";

/** Without the direction marks of Arabic and Hebrew, which would reorder the text around it. */
const ONE_DOLLAR = (1)
  .toLocaleString(numberLocale, {
    style: "currency",
    currency: "USD",
    maximumFractionDigits: 0,
    numberingSystem: "latn",
  })
  .replace(/\p{Cf}/gu, "");

/** Adds the locale's sign for US dollars to a formatted number: $5, but USD 5 in Mexico, where $ means pesos. */
export const inDollars = (number: string): string =>
  number.replace(/\d.*/, (digits) => ONE_DOLLAR.replace("1", digits));

/** Gives each amount such as $0.99 in a text the locale's sign. US$0.99 stays as it is. */
export const localizeDollars = (text: string): string =>
  text.replace(/\B\$(\d+(?:[.,]\d+)*)/g, (_, number) => inDollars(number));

/** Millionths of a dollar: $1,234.50 */
export function formatDollars(value: bigint | undefined, places = 2): string {
  return value === undefined ? UNKNOWN : inDollars(format(value, 6, places));
}

/** A float of a chart or a simulation, rounded to the nearest. */
export const formatFloat = (value: number, places: number) =>
  formatExact(BigInt(Math.round(value * 10 ** places)), places, places);

/** Rounded down to six significant digits, but not to fewer decimals than `places`. */
export function formatSignificant(units: bigint, decimals: number, places = 2): string {
  const digits = max(units, -units).toString().length;
  const cut = 10n ** BigInt(Math.max(0, Math.min(digits - 6, decimals - places)));
  return formatExact(floorDiv(units, cut) * cut, decimals);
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
  const [, whole = "", part = ""] = /^(\d+)(?:\.(\d{1,18}))?$/.exec(text) ?? [];
  return BigInt(whole + part.padEnd(18, "0"));
}

/** A price in dollars with two to four decimals; below a cent, six significant digits. */
export function formatPrice(price: string | bigint): string {
  const units = typeof price === "string" ? parseDecimal(price) : price;
  if (units < ONE / 100n) return formatSignificant(units, 18);
  return format(units, 18, 4).replace(/00$/, "");
}

/** Basis points as percent: 12.5 % */
export function percent(points: bigint | number): string {
  return `${formatExact(BigInt(points), 2)}\u00a0%`;
}

/** Whether a variable yearly rate, in basis points, can last. One above 100% says only that few have deposited yet. */
export const canLast = (rate: bigint): boolean => rate <= 10_000n;

/** One amount as a part of another: 1.63 % */
export function formatShare(of: bigint, whole: bigint): string {
  return whole === 0n ? "0\u00a0%" : `${format((of * 10n ** 10n) / whole, 8)}\u00a0%`;
}

/** A whole number with its thousands separated. */
export const formatCount = (number: number | bigint) => integers.format(number);
