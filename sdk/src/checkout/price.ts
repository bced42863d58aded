// Prices in a shop's own currency. The buyer always owes USDM.

import { parseUnits } from "../amount.js";
import { CURRENCIES } from "../schema/currencies.js";
import { CheckoutError } from "./error.js";
import { type Notation, readNumber, rounded } from "./number.js";
import { isCurrentRate, type Rate } from "./rate.js";

/** Such as `{ currency: "MXN", amount: "85.50", rate: "17.1" }`. The rate is in units of the currency per USDM. */
export type LocalPrice = { currency: string; amount: string; rate: string };

const CENT = 10_000n;
const MAX_CENTS = 100_000_000_000n;
/** Three decimals to a program, but thousands in much of the world. */
const GROUPED = /^[1-9]\d{0,2}\.(\d{3})$/;
/** In USDM. */
const SMALL_SALE = 2;
/** Below this rate, a small sale such as 1.800 EUR is likelier than one a thousand times as large. */
const HIGH_RATE = 10;
/** These have no customary decimal mark, and some of their users group with a point. */
const SOMETIMES_GROUPED = "BND BOB EUR XCG";
/** A dollar buys about a thousand or more of these. */
const THOUSANDS_PER_DOLLAR =
  "ARS BIF CDF CLP COP GNF IDR IQD IRR KHR KRW LAK LBP MGA MMK MNT MWK NGN PYG RWF SSP TZS UGX UZS VND";

/** The ISO 4217 codes in which a shop can price. */
export const currencyCodes = (): string[] => CURRENCIES.flatMap(({ codes }) => codes.split(" ")).sort();

/**
 * Reads an amount as the users of the rate's currency type it. Throws `CheckoutError`, also for an old rate.
 *
 * A rate's `value` is always a plain decimal, so pass a typed rate through `parseRate`.
 *
 * @example
 * ```ts
 * import { localPrice, parseRate, usdmOf } from "mars-sdk";
 *
 * usdmOf(localPrice("85,50", { currency: "MXN", value: parseRate("17,1") })); // 5_000_000n
 * ```
 */
export const localPrice = (typed: string, rate: Rate, now?: number): LocalPrice =>
  priceAt(rate, now, (notation) => readNumber(typed, notation));

/**
 * Like `localPrice`, for an amount from a program, such as "85.500" for eighty-five and a half. It may have more
 * decimals than the currency, and is rounded to six. An amount or a rate that looks like thousands is refused.
 */
export const plainPrice = (plain: string, rate: Rate, now?: number): LocalPrice =>
  priceAt(rate, now, (notation) => {
    const { value, source } = rate;
    const currency = rate.currency.toUpperCase();
    if (!source && GROUPED.test(value) && Number(value) < 100 && THOUSANDS_PER_DOLLAR.includes(currency))
      throw new CheckoutError("ambiguous", `The rate ${twoReadings(value, currency)}`);
    if (looksGrouped(plain, currency, Number(value), notation))
      throw new CheckoutError("decimals", twoReadings(plain, currency));
    return plain;
  });

const twoReadings = (plain: string, currency: string) =>
  `${plain} ${currency} is ambiguous. Write ${plain.replace(".", "")} if you mean thousands, or else ${plain}0.`;

/**
 * Whether a number from 1.000 to 999.999 probably means thousands. It can if its currency has no decimals,
 * may be grouped with a point, or has a rate of 500 or more. It then does if it has too many decimals (1.299
 * EUR), or is worth under 2 USDM at a rate of 10 or more (25.500 ARS). Currencies with three decimals are
 * exempt.
 */
function looksGrouped(plain: string, currency: string, rate: number, { decimals, mark }: Notation): boolean {
  const group = GROUPED.exec(plain)?.[1];
  if (group === undefined || decimals === 3) return false;
  const small = rate >= HIGH_RATE ? SMALL_SALE * rate : 0;
  // Elsewhere, this is an ordinary total with tax, such as 21.638 USD.
  const mayBeThousands =
    decimals === 0 || small >= 1000 || mark === "," || SOMETIMES_GROUPED.includes(currency);
  // Programs pad prices with zeros, but seldom sell for so little.
  return mayBeThousands && (Number(group.slice(decimals)) > 0 || Number(plain) < small);
}

function priceAt(rate: Rate, now: number | undefined, read: (notation: Notation) => string): LocalPrice {
  const currency = rate.currency.toUpperCase();
  const notation = CURRENCIES.find(({ codes }) => codes.split(" ").includes(currency));
  if (notation === undefined) {
    throw new CheckoutError("currency", `${JSON.stringify(rate.currency)} is not a currency code like MXN.`);
  }
  if (!isCurrentRate(rate, now)) {
    const dated = new Date((rate.time ?? 0) * 1000).toJSON();
    throw new CheckoutError(
      "old_rate",
      `The rate of ${rate.value} ${currency} is not current: it is dated ${dated}.`,
    );
  }
  const [whole = "", part = ""] = rounded(read(notation)).split(".");
  const decimals = notation.decimals || (part ? 2 : 0);
  const amount = decimals === 0 ? whole : `${whole}.${part.padEnd(decimals, "0")}`;
  const price = { currency, amount, rate: /\.\d{7}/.test(rate.value) ? rounded(rate.value) : rate.value };
  usdmOf(price);
  return price;
}

/** What the buyer owes, in uusdm: the price at its rate, to the nearest cent. Throws if no invoice can ask for that. */
export function usdmOf({ currency, amount, rate }: LocalPrice): bigint {
  const [local, perUsdm] = [millionths(amount), millionths(rate)];
  const cents = (local * 200n + perUsdm) / (2n * perUsdm);
  if (cents < 1n || cents > MAX_CENTS) {
    throw new CheckoutError(
      "range",
      `${amount} ${currency} at ${rate} is not between 0.01 and 1,000,000,000 USDM.`,
    );
  }
  return cents * CENT;
}

function millionths(plain: string): bigint {
  if (/^\d{1,15}(\.\d{1,6})?$/.test(plain) && /[1-9]/.test(plain)) return parseUnits(plain, 6);
  throw new CheckoutError(
    "number",
    `${JSON.stringify(plain)} is not a positive number with up to 6 decimals.`,
  );
}
