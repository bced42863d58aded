// Delivers notifications in the Standard Webhooks format: at least once, and in sequence for each order.

import { createHmac } from "node:crypto";

import { Queue } from "./queue.mjs";

/** @import { Books, Notification } from "./books.mjs" */

const TIMEOUT_MS = 30_000;
const FIRST_RETRY_MS = 1_000;
const LONGEST_RETRY_MS = 300_000;
const LONGEST_RETRY_AFTER_MS = 3_600_000;
const MAX_REQUESTS = 32;
const MAX_REDIRECTS = 5;
const GONE = 410;

/**
 * The wait that a response asks for, as seconds or a date, in milliseconds.
 * @param {Response | undefined} response
 */
function retryAfter(response) {
  const asked = response?.headers.get("retry-after") ?? "";
  const wait = /^\d+$/.test(asked) ? Number(asked) * 1000 : Date.parse(asked) - Date.now();
  return Math.min(wait || 0, LONGEST_RETRY_AFTER_MS);
}

/** @param {string} secret */
function keyOf(secret) {
  const key = Buffer.from(atob(secret.trim().replace(/^whsec_/, "")), "latin1");
  if (key.length === 0) throw new Error("the secret is empty");
  return key;
}

export class Notifier {
  #books;
  #url;
  #key;
  #requests = 0;
  /** @type {Queue<{ order: string, failures: number }>} Ranked 0 for a new event, and higher with each failure. */
  #due = new Queue();
  /** @type {Set<string>} Orders whose next notification is due, is being sent, or waits for its retry. */
  #busy = new Set();

  /**
   * @param {Books} books
   * @param {string} url
   * @param {string} secret
   */
  constructor(books, url, secret) {
    this.#books = books;
    this.#url = url;
    this.#key = keyOf(secret);
  }

  /** Delivers what is waiting, and from then on every new notification. */
  start() {
    this.#books.onNotification = (order) => this.#add(order, 0);
    for (const order of this.#books.outbox.keys()) this.#add(order, 1);
  }

  /**
   * @param {string} order
   * @param {number} rank
   */
  #add(order, rank) {
    if (this.#busy.has(order)) return;
    this.#busy.add(order);
    this.#due.add({ order, failures: 0 }, rank);
    this.#deliver();
  }

  /** Retries get only half of the requests, so they never hold up a new order. */
  #deliver() {
    while (this.#requests < MAX_REQUESTS) {
      const next = this.#due.takeBelow(this.#requests < MAX_REQUESTS / 2 ? Infinity : 1);
      if (next === undefined) return;
      void this.#attempt(next);
    }
  }

  /** @param {{ order: string, failures: number }} due */
  async #attempt({ order, failures }) {
    const oldest = () => this.#books.outbox.get(order)?.[0];
    /** @type {Response | undefined} */
    let response;
    this.#requests++;
    try {
      for (let notification = oldest(); notification; notification = oldest()) {
        response = await this.#post(notification);
        if (!response.ok) throw new Error(`the webhook answered ${response.status}`);
        this.#books.markDelivered(notification);
        failures = 0;
      }
      this.#busy.delete(order);
    } catch (error) {
      const { message, cause } = /** @type {Error} */ (error);
      console.error(
        `order ${order}: ${cause ?? message}; next attempt ${this.#retry(order, failures, response)}`,
      );
    }
    this.#requests--;
    this.#deliver();
  }

  /**
   * Schedules the next attempt, and says when it is.
   * @param {string} order
   * @param {number} failures Those before this one.
   * @param {Response | undefined} response
   */
  #retry(order, failures, response) {
    // Other orders go on, because the receiver may mean only that this one is gone.
    if (response?.status === GONE) return "after a restart";
    const wait = Math.max(Math.min(FIRST_RETRY_MS * 2 ** failures, LONGEST_RETRY_MS), retryAfter(response));
    setTimeout(() => {
      this.#due.add({ order, failures: failures + 1 }, failures + 1);
      this.#deliver();
    }, wait);
    return `in ${Math.ceil(wait / 1000)} s`;
  }

  /** @param {Notification} notification */
  async #post({ id, body }) {
    // Each attempt is signed anew, because receivers reject an old timestamp.
    const now = Math.floor(Date.now() / 1000);
    const signature = createHmac("sha256", this.#key).update(`${id}.${now}.${body}`).digest("base64");
    const headers = {
      "content-type": "application/json",
      "webhook-id": id,
      "webhook-timestamp": `${now}`,
      "webhook-signature": `v1,${signature}`,
    };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    for (let url = this.#url, redirects = 0; ; redirects++) {
      const response = await fetch(url, { method: "POST", headers, body, signal, redirect: "manual" });
      await response.body?.cancel();
      // Other redirects drop the body, so a login page would pass for a delivery.
      const location = [307, 308].includes(response.status) && response.headers.get("location");
      if (!location || redirects === MAX_REDIRECTS) return response;
      url = new URL(location, url).href;
    }
  }
}
