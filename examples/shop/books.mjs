// Orders, and the notifications about them. Both are in one file, so a crash cannot keep one without the other.

import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";

import { replaceFile } from "./disk.mjs";

/**
 * @typedef {object} OrderState Amounts are in uusdm.
 * @property {string} usdm
 * @property {boolean} paid Whether exactly `usdm` was paid.
 * @property {string} [shop] Chain, contract and merchant. Orders from before 0.18.0 lack this and `expiry`.
 * @property {number} [expiry]
 * @property {boolean} [expired]
 * @property {string} [payer]
 * @property {string} [received]
 * @property {string} [refunded]
 */
/** @typedef {OrderState & import("../../sdk/dist/index.js").InvoiceDetails} Order */
/** @typedef {{ id: string, order: string, body: string, failures: number }} Notification */

/** @param {Order} order */
const paymentType = ({ paid }) => (paid ? "order.paid" : "order.wrong_amount");

export class Books {
  /** @type {Record<string, Order>} By invoice id. */
  orders;
  /** @type {Record<string, string>} The accepted payout address of each shop. */
  payouts;
  /** @type {Set<Notification>} What the webhook has not accepted yet, oldest first. */
  outbox;
  #file;
  #notifies;

  /**
   * @param {string} file
   * @param {{ notifies: boolean }} options
   */
  constructor(file, { notifies }) {
    const stored = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
    // No prototype, because "constructor" is a valid invoice id.
    this.orders = Object.assign(Object.create(null), stored.orders);
    this.payouts = stored.payouts ?? {};
    this.outbox = new Set(stored.outbox);
    this.#file = file;
    this.#notifies = notifies;
    // Before 0.18.0, the file listed only the ids of the orders to announce.
    for (const id of stored.untold ?? []) {
      const order = this.orders[id];
      if (order === undefined) continue;
      this.#enqueue(paymentType(order), id, order);
      if (order.refunded !== "0") this.#enqueue("order.refunded", id, order);
    }
  }

  save() {
    const { orders, payouts, outbox } = this;
    replaceFile(this.#file, JSON.stringify({ orders, payouts, outbox: [...outbox] }, null, 2));
  }

  /**
   * Books whatever is new about these payments.
   * @param {string} shop
   * @param {import("../../sdk/dist/schema/payments.js").PaymentResponse[]} payments
   */
  book(shop, payments) {
    let changed = false;
    for (const { invoice, payer, usdm, refunded } of payments) {
      const order = this.orders[invoice];
      if (order === undefined || (order.shop ?? shop) !== shop) continue;
      const isNew = order.received === undefined;
      const isRefund = BigInt(refunded) > BigInt(order.refunded ?? 0);
      if (!isNew && !isRefund) continue;
      // Any till of the merchant can sign the id of an order, so the amount has to match too.
      Object.assign(order, {
        paid: usdm === order.usdm,
        payer,
        received: usdm,
        refunded,
        expired: undefined,
      });
      if (this.#notifies && isNew) this.#enqueue(paymentType(order), invoice, order);
      if (this.#notifies && isRefund) this.#enqueue("order.refunded", invoice, order);
      console.log(`order ${invoice}: ${usdm} of ${order.usdm} uusdm paid by ${payer}, ${refunded} refunded`);
      changed = true;
    }
    if (changed) this.save();
  }

  /**
   * Marks the orders that nobody can pay anymore.
   * @param {string} shop
   * @param {number} time The time of a block up to which all payments are booked, in whole seconds.
   */
  expire(shop, time) {
    let changed = false;
    for (const [id, order] of Object.entries(this.orders)) {
      const isOpen = order.shop === shop && order.received === undefined && !order.expired;
      if (!isOpen || time <= (order.expiry ?? time)) continue;
      order.expired = true;
      if (this.#notifies) this.#enqueue("order.expired", id, order);
      changed = true;
    }
    if (changed) this.save();
  }

  /**
   * @param {string} type
   * @param {string} id
   * @param {Order} order
   */
  #enqueue(type, id, order) {
    // An event keeps its id even if the books are restored from a backup, so that the receiver can skip it.
    const event = [type, id, type === "order.refunded" ? order.refunded : ""].join();
    const hash = createHash("sha256").update(event).digest("hex").slice(0, 32);
    const body = JSON.stringify({ type, timestamp: new Date().toISOString(), id, ...order });
    this.outbox.add({ id: `msg_${hash}`, order: id, body, failures: 0 });
  }
}
