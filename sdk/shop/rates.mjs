// A source's exchange rates, kept so that neither its quota nor an outage stops the shop.

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

import { currencyCodes, fetchRates, isCurrentRate } from "mars-sdk";
import { replaceFile } from "./disk.mjs";

/** @import { Rate } from "mars-sdk" */

const REFRESH_MS = 3_600_000;
const LONGEST_RETRY_MS = 600_000;

export class Rates {
  #url;
  #file;
  /** Stands for the URL in the file, because it may hold an API key. */
  #hash;
  /** @type {Map<string, Rate>} */
  #kept = new Map();
  /** @type {ReturnType<typeof fetchRates> | undefined} */
  #response;
  /** @type {Promise<void> | undefined} */
  #request;
  #askedAt = 0;
  #failures = 0;

  /**
   * @param {string} url
   * @param {string} file
   */
  constructor(url, file) {
    this.#url = url;
    this.#file = file;
    this.#hash = createHash("sha256").update(url).digest("hex");
    try {
      this.#kept = new Map(JSON.parse(readFileSync(file, "utf8"))[this.#hash]);
    } catch {
      // The source's next response replaces a missing or damaged file.
    }
  }

  /**
   * The last current rate. Without one, the caller gets the source's old rate or its error.
   * @param {string} currency In capitals.
   */
  async of(currency) {
    const refreshed = this.refresh();
    // An order does not wait for a source that is known to be down.
    if (this.#failures === 0 || !this.#current(currency)) await refreshed;
    return this.#current(currency) ?? (await this.#response)?.(currency);
  }

  /** Asks the source if that is due, and logs what is wrong with it. */
  refresh() {
    const retry = Math.min(1000 * (2 ** (this.#failures - 1) - 1), LONGEST_RETRY_MS);
    // The clock may have been set back.
    if (Math.abs(Date.now() - this.#askedAt) >= (this.#failures === 0 ? REFRESH_MS : retry))
      this.#request ??= this.#ask();
    return this.#request;
  }

  async #ask() {
    let failures = this.#failures + 1;
    try {
      this.#response = fetchRates(this.#url);
      this.#keep(await this.#response);
      failures = 0;
      replaceFile(this.#file, JSON.stringify({ [this.#hash]: [...this.#kept] }));
    } catch (error) {
      console.error(`--rate-source: ${/** @type {Error} */ (error).message}`);
    }
    this.#failures = failures;
    this.#askedAt = Date.now();
    this.#request = undefined;
  }

  /** @param {(currency: string) => Rate} read */
  #keep(read) {
    /** @type {unknown} */
    let problem;
    const listed = currencyCodes().flatMap((currency) => {
      try {
        return read(currency);
      } catch (error) {
        problem ??= error;
        return [];
      }
    });
    if (listed.length === 0) throw problem;
    const current = listed.filter((rate) => isCurrentRate(rate));
    if (current.length === 0)
      throw new Error(
        `its rates are not current: they are dated ${new Date((listed[0]?.time ?? 0) * 1000).toJSON()}`,
      );
    for (const rate of current) this.#kept.set(rate.currency, rate);
  }

  /** @param {string} currency */
  #current(currency) {
    const rate = this.#kept.get(currency);
    return rate && isCurrentRate(rate) ? rate : undefined;
  }
}
