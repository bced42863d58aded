// What a request asks the buyer to pay, and for what.

import { formatUnits, parseUnits, plainPrice, tidyDetails, usdmOf } from "mars-sdk";
import { BadRequest } from "./errors.mjs";

/** @import { InvoiceDetails, Rate } from "mars-sdk" */
/** @import { Fields } from "./fields.mjs" */
/** @typedef {InvoiceDetails & { usdm: string }} Terms */
/** @typedef {(currency: string) => Promise<Rate | undefined> | Rate | undefined} RateOf */

const MIN_INVOICE = 10_000n; // uusdm

/** @type {(fields: Fields, rateOf: RateOf) => Promise<Terms>} */
async function priceOf({ usdm = "", amount, currency, rate }, rateOf) {
  if (!amount && !currency && !rate) {
    const units = /^\d{1,9}(\.\d{1,6})?$/.test(usdm) ? parseUnits(usdm, 6) : 0n;
    if (units < MIN_INVOICE)
      throw new BadRequest(
        `usdm is an amount like 12.5, with up to 6 decimals and at least 0.01, not "${usdm}"`,
      );
    return { usdm: `${units}` };
  }
  if (usdm || !amount || !currency) throw new BadRequest("give either usdm, or amount and currency");
  const known = rate ? { currency, value: rate } : await rateOf(currency.toUpperCase());
  if (!known)
    throw new BadRequest(`there is no rate for ${currency}; give rate, or start with --rate-source`);
  const price = plainPrice(amount, known);
  return { usdm: `${usdmOf(price)}`, price };
}

/**
 * A reference alone stays out of the link, because shops also keep private data in it.
 * @type {(fields: Fields, rateOf: RateOf) => Promise<{ terms: Terms, details: InvoiceDetails }>}
 */
export async function termsOf(fields, rateOf) {
  const { usdm, price } = await priceOf(fields, rateOf);
  const { reference, description, return_url: returnUrl } = fields;
  const details =
    description || returnUrl || price ? tidyDetails({ reference, description, returnUrl, price }, usdm) : {};
  return { terms: { usdm, reference, ...details }, details };
}

/** @type {(terms: Terms) => Record<string, string>} */
const asFields = ({ usdm, price, reference = "", description = "", returnUrl = "" }) => ({
  currency: price?.currency ?? "",
  amount: price?.amount ?? "",
  rate: price ? formatUnits(parseUnits(price.rate, 6), 6) : "",
  usdm: formatUnits(BigInt(usdm), 6),
  reference,
  description,
  return_url: returnUrl,
});

/**
 * Names the first field in which a request differs from an order.
 * @type {(order: Terms, request: Terms) => string | undefined}
 */
export function difference(order, request) {
  const [has, asked] = [asFields(order), asFields(request)];
  const name = Object.keys(has).find((name) => has[name] !== asked[name]);
  return name && `${name} ${JSON.stringify(has[name])}, not ${JSON.stringify(asked[name])}`;
}
