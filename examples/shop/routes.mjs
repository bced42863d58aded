// The HTTP interface for the shop's own systems. It has no login, so never expose it to customers.

import {
  CheckoutError,
  fetchRate,
  InvalidPeriod,
  parseUnits,
  plainPrice,
  statementFile,
  usdmOf,
} from "../../sdk/dist/index.js";

/**
 * @typedef {object} Backend
 * @property {ReturnType<typeof import("./shop.mjs").openShop>} shop
 * @property {import("./books.mjs").Books} books
 * @property {string | undefined} rateSource
 */
/** @typedef {Record<string, string | undefined>} Fields */
/** @typedef {{ status: number, headers: Record<string, string>, body: string }} Reply */

const MIN_INVOICE = 10_000n; // uusdm

class BadRequest extends Error {}

/** @type {(status: number, value: object) => Reply} */
const json = (status, value) => ({
  status,
  headers: { "content-type": "application/json" },
  body: JSON.stringify(value),
});

/**
 * @param {Fields} fields
 * @param {string | undefined} rateSource
 */
async function priceOf({ usdm = "", amount, currency, rate }, rateSource) {
  if (!amount && !currency && !rate) {
    const units = /^\d{1,9}(\.\d{1,6})?$/.test(usdm) ? parseUnits(usdm, 6) : 0n;
    if (units < MIN_INVOICE) throw new BadRequest("usdm is an amount like 12.5, and at least 0.01");
    return { usdm: units };
  }
  if (usdm || !amount || !currency) throw new BadRequest("give either usdm, or amount and currency");
  const known = rate ? { currency, value: rate } : rateSource && (await fetchRate(rateSource, currency));
  if (!known)
    throw new BadRequest(`there is no rate for ${currency}; give rate, or start with --rate-source`);
  const price = plainPrice(amount, known);
  return { usdm: usdmOf(price), price };
}

/** @type {(backend: Backend, fields: Fields) => Promise<Reply>} */
async function createOrder({ shop, rateSource }, fields) {
  const { usdm, price } = await priceOf(fields, rateSource);
  const { reference, description, return_url: returnUrl } = fields;
  return json(201, await shop.order(`${usdm}`, { reference, description, returnUrl, price }));
}

/** @type {(backend: Backend, fields: Fields) => Promise<Reply>} */
async function exportStatement({ shop }, { period = "", time_zone, format = "csv", ...others }) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new BadRequest(`"${unknown}" is not period, time_zone or format`);
  if (format !== "csv" && format !== "json") throw new BadRequest(`format is csv or json, not "${format}"`);
  const { name, type, text } = statementFile(await shop.statement(period, time_zone), format);
  const headers = {
    "content-type": `${type}; charset=utf-8`,
    "content-disposition": `attachment; filename="${name}"`,
  };
  return { status: 200, headers, body: text };
}

/** @param {unknown} error */
const isCallersFault = (error) =>
  error instanceof BadRequest ||
  error instanceof InvalidPeriod ||
  (error instanceof CheckoutError && !["source", "old_rate"].includes(error.reason));

/**
 * `POST /orders?usdm=12.5`, `GET /orders/ID` and `GET /statement?period=2026-01`.
 * @type {(backend: Backend, request: import("node:http").IncomingMessage) => Promise<Reply>}
 */
export async function answer(backend, { method, url = "" }) {
  try {
    const { pathname, searchParams } = new URL(url, "http://shop");
    // The first value counts, so a customer's text that was not encoded cannot replace the amount before it.
    const fields = Object.fromEntries([...searchParams].reverse());
    if (method === "POST" && pathname === "/orders") return await createOrder(backend, fields);
    if (pathname === "/statement") return await exportStatement(backend, fields);
    const order = backend.books.orders[pathname.replace("/orders/", "")];
    return order ? json(200, order) : json(404, { error: "there is no such order" });
  } catch (error) {
    return json(isCallersFault(error) ? 400 : 502, { error: /** @type {Error} */ (error).message });
  }
}
