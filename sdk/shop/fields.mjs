// The fields of a request, from its URL and its body. Nothing is ignored: an order that lost its id would get a second
// invoice when it is repeated.

import { parseJson } from "mars-sdk";
import { BadRequest } from "./errors.mjs";

/** @import { IncomingMessage } from "node:http" */
/** @typedef {Record<string, string | undefined>} Fields */
/** @typedef {[name: string, value: string | null]} Entry */

const MAX_BODY = 16_384; // bytes, as Node.js allows for a URL
/** A member of a valid JSON object, with its value if that is a string, a number or null. */
const JSON_MEMBER = /[{,]\s*("(?:[^"\\]|\\.)*")\s*:\s*(?:("(?:[^"\\]|\\.)*"|null)|(-?\d[\d.e+-]*))?\s*/gisy;

/** @param {IncomingMessage} request */
async function readBody(request) {
  const chunks = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= MAX_BODY) chunks.push(chunk);
  }
  if (size > MAX_BODY) throw new BadRequest(`the body has ${size} bytes; the maximum is ${MAX_BODY}`);
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(Buffer.concat(chunks)).trim();
  } catch {
    throw new BadRequest("the body is not text in UTF-8");
  }
}

/**
 * A parser would drop all but one value of a repeated name. It would also take 25.500 for 25.5, and round a long id.
 * @type {(text: string) => Entry[]}
 */
function jsonEntries(text) {
  try {
    parseJson(text);
  } catch (error) {
    throw new BadRequest(`the body is not valid JSON: ${/** @type {Error} */ (error).message}`);
  }
  return Array.from(text.matchAll(JSON_MEMBER), ([, name = "", value, number]) => {
    if (!value && !number) throw new BadRequest(`the field ${name} is neither a string nor a number`);
    return [JSON.parse(name), value ? JSON.parse(value) : number];
  });
}

/**
 * The content type says little: curl calls every body a form.
 * @type {(body: string) => Entry[]}
 */
function bodyEntries(body) {
  if (body.startsWith("{")) return jsonEntries(body);
  if (/^($|\w[^\s=]*=)/.test(body)) return [...new URLSearchParams(body)];
  throw new BadRequest("the body is neither a JSON object nor a URL-encoded form");
}

/**
 * Refuses a field that is not `known`, or that has two values. Null becomes undefined. Like an empty value, it yields
 * to another.
 * @type {(request: IncomingMessage, known: string[]) => Promise<Fields>}
 */
export async function readFields(request, known) {
  const { url = "" } = request;
  if (url.includes("#")) throw new BadRequest("the URL has a #, which hides what follows; write it as %23");
  const entries = [...new URL(url, "http://shop").searchParams, ...bodyEntries(await readBody(request))];
  /** @type {Fields} */
  const fields = {};
  for (const [name, value] of entries) {
    const [field, earlier] = [`the field ${JSON.stringify(name)}`, fields[name]];
    if (!known.includes(name))
      throw new BadRequest(`${field} is unknown; this request takes ${known.join(", ") || "none"}`);
    if (earlier && value && earlier !== value)
      throw new BadRequest(`${field} is both ${JSON.stringify(earlier)} and ${JSON.stringify(value)}`);
    if (!earlier) fields[name] = value ?? earlier;
  }
  return fields;
}
