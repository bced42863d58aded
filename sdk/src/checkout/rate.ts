// Exchange rates, which a shop types or takes from a source. One USDM counts as one US dollar.

import { formatUnits } from "../amount.js";
import { CheckoutError } from "./error.js";
import { readNumber } from "./number.js";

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
/** Central banks publish no rates on weekends. */
const MAX_SOURCE_AGE = 4 * DAY;
const TIMEOUT_MS = 10_000;

/** A typed rate as a plain decimal. */
export const parseRate = (typed: string): string =>
  formatUnits(readNumber(typed, { decimals: 6, mark: null }), 6);

/** A typed rate lasts for a day, and a source's for four. A time that is over a day ahead proves nothing. */
export const isCurrentRate = ({ time, source }: Rate, now = Date.now() / 1000): boolean =>
  time === undefined || (time <= now + DAY && now - time <= (source === undefined ? DAY : MAX_SOURCE_AGE));

const unusable = (source: string, cause: string) =>
  new CheckoutError("source", `The rate source ${source} ${cause}.`);

/** Reads a source's response, such as `{"base": "USD", "date": "2027-01-29", "rates": {"MXN": 17.1}}`. */
export function readRate(response: unknown, currency: string, source: string): Rate {
  const { base, base_code, rates, timestamp, time_last_update_unix, date } = Object(response);
  if ((base ?? base_code) !== "USD") throw unusable(source, "does not name USD as its base");
  const listed = rates?.[currency];
  const value = typeof listed === "string" && /^[\d.]+$/.test(listed) ? Number(listed) : listed;
  if (typeof value !== "number" || !(value >= 1e-6 && value < 1e15)) {
    throw unusable(source, `has no rate for ${currency}`);
  }
  const time = timestamp ?? time_last_update_unix ?? Date.parse(`${date}T00:00:00Z`) / 1000;
  if (!Number.isInteger(time) || time < 0 || time >= 1e10) throw unusable(source, "does not date its rates");
  return { currency, value: parseRate(value.toFixed(6)), time, source };
}

/** The name under which to show a source. Undefined unless its URL is http or https. */
export const sourceHost = (url: string): string | undefined =>
  /^https?:\/\/(?:[^/?#]*@)?([^/?#]+)/i.exec(url)?.[1];

/** Asks a source for its rate, however old. Errors name only the host, because the URL may hold an API key. */
export async function fetchRate(url: string, currency: string): Promise<Rate> {
  const host = sourceHost(url);
  if (host === undefined) {
    throw new CheckoutError("source", "The rate source is not an http or https URL.");
  }
  const fail = (cause: string) => () => Promise.reject(unusable(host, cause));
  const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(
    fail("cannot be reached"),
  );
  if (!response.ok) throw unusable(host, `responded with status ${response.status}`);
  return readRate(
    await response.json().catch(fail("did not respond with JSON")),
    currency.toUpperCase(),
    host,
  );
}
