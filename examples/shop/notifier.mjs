// Delivers notifications in the Standard Webhooks format: at least once, and in sequence for each order.

import { randomBytes } from "node:crypto";

// In your own project, import from "standardwebhooks". Here, sdk/build has installed it.
import { Webhook } from "../../sdk/node_modules/standardwebhooks/dist/index.mjs";

/** @import { Books, Notification } from "./books.mjs" */

const TIMEOUT_MS = 5_000;
const FIRST_RETRY_MS = 1_000;
const LONGEST_RETRY_MS = 300_000;
const MAX_REQUESTS = 32;
const MAX_REDIRECTS = 5;

export const newSecret = () => `whsec_${randomBytes(32).toString("base64")}\n`;

export class Notifier {
  #books;
  #url;
  #signer;
  #requests = 0;
  /** @type {Set<string>} Orders whose next notification is being sent, or waits for its retry. */
  #busy = new Set();

  /**
   * @param {Books} books
   * @param {string} url
   * @param {string} secret
   */
  constructor(books, url, secret) {
    this.#books = books;
    this.#url = url;
    this.#signer = new Webhook(secret);
  }

  /** Starts the deliveries that are due. Those that failed least go first, so retries never hold up a new order. */
  deliver() {
    /** @type {Map<string, Notification>} */
    const due = new Map();
    for (const each of this.#books.outbox) {
      if (!this.#busy.has(each.order) && !due.has(each.order)) due.set(each.order, each);
    }
    const ranked = [...due.values()].sort((a, b) => a.failures - b.failures);
    for (const each of ranked.slice(0, MAX_REQUESTS - this.#requests)) void this.#attempt(each);
  }

  /** @param {Notification} notification */
  async #attempt(notification) {
    const { order } = notification;
    this.#busy.add(order);
    this.#requests++;
    try {
      await this.#post(notification);
      this.#books.outbox.delete(notification);
      this.#books.save();
      this.#busy.delete(order);
    } catch (error) {
      const wait = Math.min(FIRST_RETRY_MS * 2 ** notification.failures++, LONGEST_RETRY_MS);
      const { message, cause } = /** @type {Error} */ (error);
      console.error(`order ${order}: ${cause ?? message}; next attempt in ${wait / 1000} s`);
      setTimeout(() => {
        this.#busy.delete(order);
        this.deliver();
      }, wait);
    }
    this.#requests--;
    this.deliver();
  }

  /** @param {Notification} notification */
  async #post({ id, body }) {
    // Each attempt is signed anew, because receivers reject an old timestamp.
    const now = new Date();
    const headers = {
      "content-type": "application/json",
      "webhook-id": id,
      "webhook-timestamp": `${Math.floor(now.getTime() / 1000)}`,
      "webhook-signature": this.#signer.sign(id, now, body),
    };
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    for (let url = this.#url, redirects = 0; ; redirects++) {
      const response = await fetch(url, { method: "POST", headers, body, signal, redirect: "manual" });
      await response.body?.cancel();
      if (response.ok) return;
      // Other redirects drop the body, so a login page would pass for a delivery.
      const location = [307, 308].includes(response.status) && response.headers.get("location");
      if (!location || redirects === MAX_REDIRECTS)
        throw new Error(`the webhook answered ${response.status}`);
      url = new URL(location, url).href;
    }
  }
}
