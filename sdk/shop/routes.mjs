// The HTTP interface for the shop's own systems. It has no login, so never expose it to customers.

import { CheckoutError, InvalidPeriod, statementFile } from "mars-sdk";
import { refusalOf } from "./admission.mjs";
import { BadRequest, Conflict } from "./errors.mjs";
import { readFields } from "./fields.mjs";

/** @import { IncomingMessage } from "node:http" */
/** @typedef {ReturnType<typeof import("./shop.mjs").openShop>} Shop */
/** @typedef {{ status: number, headers: Record<string, string>, body: string }} Reply */

const ORDER_FIELDS = ["usdm", "amount", "currency", "rate", "id", "description", "return_url", "reference"];
const KEY_HEADERS = ["Idempotency-Key", "X-Idempotency-Key"];
const STATEMENT_FIELDS = ["period", "time_zone", "format"];

/** @type {(status: number, value: object) => Reply} */
const json = (status, value) => ({
  status,
  headers: { "content-type": "application/json" },
  body: JSON.stringify(value),
});

/** @type {(shop: Shop, request: IncomingMessage) => Promise<Reply>} */
async function createOrder(shop, request) {
  const fields = await readFields(request, ORDER_FIELDS);
  // Both callers expect a repeated order to get the same invoice.
  if ("id" in fields && !fields.id)
    throw new BadRequest('the field "id" is empty; leave it out to get a random id');
  const header = KEY_HEADERS.find((name) => name.toLowerCase() in request.headers);
  if (!fields.id && header)
    throw new BadRequest(`the header ${header} does not identify an order; give the field "id"`);
  const { isNew, ...order } = await shop.order(fields);
  return json(isNew ? 201 : 200, order);
}

function refuseChange() {
  const reply = json(405, {
    error: "an order cannot be changed or cancelled; its link can be paid until it expires",
  });
  return { ...reply, headers: { ...reply.headers, allow: "GET" } };
}

/** @type {(shop: Shop, request: IncomingMessage, id: string) => Promise<Reply>} */
async function showOrder(shop, request, id) {
  if (shop.find(id) && ["DELETE", "PUT", "PATCH"].includes(request.method ?? "")) return refuseChange();
  await readFields(request, []);
  const order = shop.find(id);
  return order ? json(200, order) : json(404, { error: "there is no such order" });
}

/** @type {(shop: Shop, request: IncomingMessage) => Promise<Reply>} */
async function exportStatement(shop, request) {
  const { period = "", time_zone, format = "csv" } = await readFields(request, STATEMENT_FIELDS);
  if (format !== "csv" && format !== "excel" && format !== "json")
    throw new BadRequest(`format is csv, excel or json, not "${format}"`);
  const statement = await shop.statement(period, time_zone);
  const { name, type, text } = statementFile(statement, format);
  const headers = {
    "content-type": `${type}; charset=utf-8`,
    "content-disposition": `attachment; filename="${name}"`,
  };
  // Excel needs a byte order mark to read UTF-8, but many parsers take it for a part of the first column's name.
  return { status: 200, headers, body: format === "excel" ? `\ufeff${text}` : text };
}

/** @param {unknown} error */
const isCallersFault = (error) =>
  error instanceof BadRequest ||
  error instanceof InvalidPeriod ||
  (error instanceof CheckoutError && !["source", "old_rate"].includes(error.reason));

/**
 * `POST /orders?usdm=12.5`, `GET /orders/ID` and `GET /statement?period=2026-01`.
 * @type {(shop: Shop, request: IncomingMessage) => Promise<Reply>}
 */
export async function answer(shop, request) {
  const refusal = refusalOf(request.headers);
  if (refusal !== undefined) return json(403, { error: refusal });
  const { method = "", url = "" } = request;
  try {
    const { pathname } = new URL(url, "http://shop");
    if (method === "POST" && pathname === "/orders") return await createOrder(shop, request);
    if (pathname === "/statement") return await exportStatement(shop, request);
    if (/^\/orders\/./.test(pathname))
      return await showOrder(shop, request, pathname.slice("/orders/".length));
    return json(404, {
      error: `${method} ${pathname} is not POST /orders, GET /orders/ID or GET /statement`,
    });
  } catch (error) {
    if (error instanceof Conflict) return json(409, { error: error.message, reason: error.reason });
    return json(isCallersFault(error) ? 400 : 502, { error: /** @type {Error} */ (error).message });
  }
}
