// The fields of a request for an order. Earlier releases ignored a body and unknown fields, so those only cause warnings.

import { parseJson } from "mars-sdk";
import { BadRequest } from "./errors.mjs";

/** @import { IncomingMessage } from "node:http" */
/** @import { Fields } from "./routes.mjs" */

const KNOWN = ["usdm", "amount", "currency", "rate", "id", "description", "return_url", "reference"];
const MAX_BODY = 16_384; // bytes, as Node.js allows for a URL
const JSON_STRING_OR_NUMBER = /"(?:[^"\\]|\\.)*"|(-?\d[\d.e+-]*)/gis;

/**
 * The first value counts, so a customer's text that was not encoded cannot replace the amount before it.
 * @type {(params: URLSearchParams) => Fields}
 */
export const fieldsOf = (params) => Object.fromEntries([...params].reverse());

/** @param {IncomingMessage} request */
async function readBody(request) {
  const chunks = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= MAX_BODY) chunks.push(chunk);
  }
  if (size > MAX_BODY) throw new BadRequest(`the body has ${size} bytes; the maximum is ${MAX_BODY}`);
  return Buffer.concat(chunks).toString().trim();
}

/** @type {(text: string) => Fields} */
function jsonFields(text) {
  try {
    parseJson(text);
  } catch (error) {
    throw new BadRequest(`the body is not valid JSON: ${/** @type {Error} */ (error).message}`);
  }
  // Numbers stay as they were written. Otherwise 25.500 would pass for 25.5, and a long id would lose digits.
  const quoted = text.replace(JSON_STRING_OR_NUMBER, (all, number) => (number ? `"${number}"` : all));
  const entries = Object.entries(/** @type {Fields} */ (parseJson(quoted))).filter(
    ([, value]) => value !== null,
  );
  const [wrong] = entries.find(([name, value]) => KNOWN.includes(name) && typeof value !== "string") ?? [];
  if (wrong) throw new BadRequest(`${wrong} is a string or a number`);
  return Object.fromEntries(entries);
}

/**
 * The content type says little: curl calls every body a form.
 * @type {(body: string) => Fields}
 */
function parseBody(body) {
  if (body.startsWith("{")) return jsonFields(body);
  if (/^($|\w[^\s=]*=)/.test(body)) return fieldsOf(new URLSearchParams(body));
  throw new BadRequest("the body is neither a JSON object nor a URL-encoded form");
}

/** @type {(query: Fields, request: IncomingMessage) => Promise<{ fields: Fields, warnings: string[] }>} */
export async function orderFields(query, request) {
  const hasPrice = Boolean(query.usdm || query.amount);
  const filled = Object.fromEntries(Object.entries(query).filter(([, value]) => value));
  const fields = hasPrice ? query : { ...parseBody(await readBody(request)), ...filled };
  const warnings = Object.keys(fields)
    .filter((name) => !KNOWN.includes(name))
    .map((name) => `the field ${JSON.stringify(name)} was ignored; an order has ${KNOWN.join(", ")}`);
  const { "content-length": length, "transfer-encoding": chunked } = request.headers;
  if (hasPrice && (Number(length) > 0 || chunked))
    warnings.push("the body was ignored, because the URL has the price");
  return { fields, warnings };
}
