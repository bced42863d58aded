// Exchange rates, which a shop types or takes from a source. One USDM counts as one US dollar.

import { parseJson } from "../json.js";
import { CheckoutError } from "./error.js";
import { readNumber, rounded } from "./number.js";

export type Rate = {
  /** An ISO 4217 code, such as "MXN". */
  currency: string;
  /** Units of the currency per USDM, as a plain decimal. */
  value: string;
  /** When it was typed or published, in Unix seconds. A rate without a time never gets old. */
  time?: number;
  /** The host that published it. */
  source?: string;
};

const DAY = 86_400;
/** Central banks publish no rates on weekends and holidays. At Easter, the ECB's gets almost six days old. */
const MAX_SOURCE_AGE = 7 * DAY;
const TIMEOUT_MS = 10_000;
const MAX_RESPONSE = 1 << 20;
/** More than a calculator shows. */
const TYPED_DECIMALS = 40;

/** A typed rate as a plain decimal, rounded to six decimals. */
export const parseRate = (typed: string): string =>
  rounded(readNumber(typed, { decimals: TYPED_DECIMALS, mark: null }));

/** A typed rate lasts for a day, and a source's for seven. A time that is over a day ahead proves nothing. */
export const isCurrentRate = ({ time, source }: Rate, now = Date.now() / 1000): boolean =>
  time === undefined || (time <= now + DAY && now - time <= (source === undefined ? DAY : MAX_SOURCE_AGE));

const unusable = (source: string, cause: string) =>
  new CheckoutError("source", `The rate source ${source} ${cause}.`);

/** Of a list with a row for each currency and day, the currency's newest, or else the first. */
function rowOf(response: unknown, currency: string): unknown {
  if (!Array.isArray(response)) return response;
  const rows = response.filter((row) => row?.quote === currency);
  return rows.reduce((newest, row) => (row.date >= newest.date ? row : newest), rows[0]) ?? response[0];
}

const numberOf = (listed: unknown): number =>
  typeof listed === "number" || (typeof listed === "string" && /^[\d.]+$/.test(listed))
    ? Number(listed)
    : NaN;

/** Reads a source's response, such as `{"base": "USD", "date": "2027-01-29", "rates": {"MXN": 17.1}}`. */
export function readRate(response: unknown, currency: string, source: string): Rate {
  const row = Object(rowOf(response, currency));
  const base = row.base ?? row.base_code;
  if (typeof base !== "string") {
    const hasFailed = row.error !== undefined || row.result === "error";
    throw unusable(
      source,
      hasFailed
        ? "reports an error; check its URL, API key and quota"
        : "has an unsupported format; it must give a base, a date and rates",
    );
  }
  if (base !== "USD") throw unusable(source, "does not have USD as its base; ask for that in its URL");
  const listed = row.quote === currency ? row.rate : (row.rates ?? row.conversion_rates)?.[currency];
  const value = numberOf(listed) / numberOf(row.amount ?? 1);
  if (!(value >= 1e-6 && value < 1e15)) throw unusable(source, `has no rate for ${currency}`);
  const time = row.timestamp ?? row.time_last_update_unix ?? Date.parse(`${row.date}T00:00:00Z`) / 1000;
  if (!Number.isInteger(time) || time < 0 || time >= 1e10) throw unusable(source, "does not date its rates");
  return { currency, value: parseRate(value.toFixed(6)), time, source };
}

/** The name under which to show a source. Undefined unless its URL is http or https. */
export const sourceHost = (url: string): string | undefined =>
  /^https?:\/\/(?:[^/?#]*@)?([^/?#]+)/i.exec(url)?.[1];

/** Undefined if the body is too long. */
async function boundedText({ body }: Response): Promise<string | undefined> {
  const [reader, decoder] = [body?.getReader(), new TextDecoder()];
  for (let text = "", size = 0; size <= MAX_RESPONSE; ) {
    const chunk = (await reader?.read())?.value;
    if (chunk === undefined) return text;
    size += chunk.length;
    text += decoder.decode(chunk, { stream: true });
  }
  await reader?.cancel();
  return undefined;
}

/** Asks a source for its rate, however old. Errors name only the host, because the URL may hold an API key. */
export async function fetchRate(url: string, currency: string): Promise<Rate> {
  return (await fetchRates(url))(currency);
}

/** Like `fetchRate`, with one request for any number of currencies. */
export async function fetchRates(url: string): Promise<(currency: string) => Rate> {
  const host = sourceHost(url);
  if (host === undefined) {
    throw new CheckoutError("source", "The rate source is not an http or https URL.");
  }
  const fail = (cause: string) => () => Promise.reject(unusable(host, cause));
  const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(
    fail("cannot be reached"),
  );
  if (!response.ok) throw unusable(host, `responded with status ${response.status}`);
  const text = await boundedText(response).catch(fail("did not finish its response"));
  if (text === undefined) throw unusable(host, `responded with more than ${MAX_RESPONSE} bytes`);
  try {
    const json = parseJson(text);
    return (currency) => readRate(json, currency.toUpperCase(), host);
  } catch {
    throw unusable(host, "did not respond with JSON");
  }
}
