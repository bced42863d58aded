// The HTTP interface for the shop's own systems. It has no login, so never expose it to customers.

import { CheckoutError, InvalidPeriod, statementFile } from "mars-sdk";
import { refusalOf } from "./admission.mjs";
import { BadRequest, Conflict } from "./errors.mjs";
import { fieldsOf, orderFields } from "./fields.mjs";

/** @typedef {ReturnType<typeof import("./shop.mjs").openShop>} Shop */
/** @typedef {Record<string, string | undefined>} Fields */
/** @typedef {{ status: number, headers: Record<string, string>, body: string }} Reply */

/** @type {(status: number, value: object) => Reply} */
const json = (status, value) => ({
  status,
  headers: { "content-type": "application/json" },
  body: JSON.stringify(value),
});

/** @type {(shop: Shop, request: Awaited<ReturnType<typeof orderFields>>) => Promise<Reply>} */
async function createOrder(shop, { fields, warnings }) {
  const { isNew, ...order } = await shop.order(fields).catch((error) => {
    // A misspelled field may be the cause.
    throw error instanceof BadRequest ? new BadRequest([error.message, ...warnings].join("; ")) : error;
  });
  for (const warning of warnings) console.error(`order ${order.id}: ${warning}`);
  return json(isNew ? 201 : 200, warnings.length > 0 ? { ...order, warnings } : order);
}

function refuseChange() {
  const reply = json(405, {
    error: "an order cannot be changed or cancelled; its link can be paid until it expires",
  });
  return { ...reply, headers: { ...reply.headers, allow: "GET" } };
}

/** @type {(shop: Shop, fields: Fields) => Promise<Reply>} */
async function exportStatement(shop, { period = "", time_zone, format = "csv", ...others }) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw new BadRequest(`"${unknown}" is not period, time_zone or format`);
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
 * @type {(shop: Shop, request: import("node:http").IncomingMessage) => Promise<Reply>}
 */
export async function answer(shop, request) {
  const refusal = refusalOf(request.headers);
  if (refusal !== undefined) return json(403, { error: refusal });
  const { method = "", url = "" } = request;
  try {
    const { pathname, searchParams } = new URL(url, "http://shop");
    const fields = fieldsOf(searchParams);
    if (method === "POST" && pathname === "/orders")
      return await createOrder(shop, await orderFields(fields, request));
    if (pathname === "/statement") return await exportStatement(shop, fields);
    const order = shop.find(pathname.replace("/orders/", ""));
    if (order && ["DELETE", "PUT", "PATCH"].includes(method)) return refuseChange();
    return order ? json(200, order) : json(404, { error: "there is no such order" });
  } catch (error) {
    if (error instanceof Conflict) return json(409, { error: error.message, reason: error.reason });
    return json(isCallersFault(error) ? 400 : 502, { error: /** @type {Error} */ (error).message });
  }
}
