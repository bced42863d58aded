// What the services that publish rates ask of their users.

import { fetchRates, isCurrentRate, type Rate } from "mars-sdk";

const REFRESH_MS = 3_600_000;
/** How often a page asks for its rate, which also retries a source that failed. */
export const RETRY_MS = 600_000;

/** The link that a service requires beside its rates, by its host. */
export const CREDITS = new Map([
  ["open.er-api.com", { href: "https://www.exchangerate-api.com", text: "Rates By Exchange Rate API" }],
]);

let last: { url: string; time: number; read: (currency: string) => Rate } | undefined;

/** Asks a source once an hour, however many customers come, unless it gave no current rate. */
export async function hourlyRate(url: string, currency: string): Promise<Rate> {
  if (last?.url === url && Math.abs(Date.now() - last.time) < REFRESH_MS) return last.read(currency);
  const read = await fetchRates(url);
  const rate = read(currency);
  if (isCurrentRate(rate)) last = { url, time: Date.now(), read };
  return rate;
}
