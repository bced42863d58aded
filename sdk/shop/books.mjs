// Orders, the notifications about them, and how far the chain was read. Changes that belong together share a line of
// the journal, so a crash cannot keep one without the other. Nothing changes in memory before it is on the disk.

import { createHash } from "node:crypto";

import { settles } from "mars-sdk";
import { openJournal } from "./journal.mjs";
import { Queue } from "./queue.mjs";

/** @import { PaymentResponse } from "mars-sdk/schema/payments" */

/**
 * @typedef {object} OrderState Amounts are in uusdm.
 * @property {string} usdm
 * @property {boolean} paid Whether its own invoice was paid.
 * @property {string} [shop] Chain, contract and merchant. Orders from before 0.18.0 lack this and `expiry`.
 * @property {number} [expiry]
 * @property {boolean} [expired]
 * @property {boolean} [taken] Another invoice with its id and amount was paid, so this one cannot be.
 * @property {string} [payer]
 * @property {string} [received]
 * @property {string} [refunded]
 */
/** @typedef {OrderState & import("mars-sdk").InvoiceDetails} Order */
/** @typedef {"order.paid" | "order.wrong_amount" | "order.refunded" | "order.expired"} EventType */
/** @typedef {{ id: string, order: string, body: string }} Notification */
/** @typedef {{ count: number, total: string }} RefundsRead */
/**
 * @typedef {object} EarlierBooks
 * @property {Record<string, Order>} [orders]
 * @property {Record<string, string>} [payouts]
 * @property {Notification[]} [outbox] In 0.18.0.
 * @property {string[]} [untold] In 0.17.0: the ids of the orders to announce.
 */
/**
 * @typedef {{ id: string, order: Order, fragment?: string, link?: string, events?: EventType[], timestamp?: string }} OrderChange
 * @typedef {{ shop: string, payout?: string, reset?: true, invoices?: string[], refunds?: RefundsRead }} ShopChange
 * @typedef {OrderChange | ShopChange | { id: string, delivered: string }} Change
 */

/** Per poll, so that a backlog does not hold up orders and payments. */
const MAX_EXPIRIES = 1_000;
const NO_REFUNDS = { count: 0, total: "0" };

/** @type {(order: Order) => EventType[]} */
const paymentEvents = ({ paid, refunded }) => {
  const type = paid ? "order.paid" : "order.wrong_amount";
  return refunded === "0" ? [type] : [type, "order.refunded"];
};

export class Books {
  /** @type {Record<string, Order>} By invoice id. No prototype, because "constructor" is a valid id. */
  orders = Object.create(null);
  /** @type {Map<string, string>} The link of each order whose id the shop chose, from its `#`. */
  fragments = new Map();
  /** @type {Map<string, Notification[]>} What the webhook has not accepted yet, by order, oldest first. */
  outbox = new Map();
  /** @type {string | undefined} The accepted payout address. Undefined until the shop's first order. */
  payout;
  /** @type {Map<string, number>} The number of each payment that was read, by invoice id, also of other tills. */
  payments = new Map();
  /** @type {RefundsRead} */
  refunds = NO_REFUNDS;
  /** @type {(order: string) => void} */
  onNotification = () => {};
  /** @type {Map<string, string>} The same as `fragments` for generated ids, but only while their orders are open. */
  #openLinks = new Map();
  /** @type {Queue<string>} By expiry. It may hold orders that were paid since. */
  #expiring = new Queue();
  /** @type {(changes: Change[]) => void} */
  #append = () => {
    throw new Error("the books are not open");
  };
  #notifies;

  /**
   * @param {string} shop Chain, contract and merchant. The folder may have served others before.
   * @param {EarlierBooks} earlier
   * @param {(type: EventType) => boolean} notifies
   */
  constructor(shop, { orders, payouts, outbox = [], untold = [] }, notifies) {
    this.shop = shop;
    this.payout = payouts?.[shop];
    this.#notifies = notifies;
    Object.assign(this.orders, orders);
    for (const notification of outbox) this.#enqueue(notification);
    for (const id of untold) {
      const order = this.orders[id];
      if (order)
        this.#apply({ id, order, events: paymentEvents(order), timestamp: new Date().toISOString() });
    }
  }

  /** @param {string} journal */
  async open(journal) {
    this.#append = await openJournal(journal, (/** @type {Change[]} */ changes) => {
      for (const change of changes) this.#apply(change);
    });
    for (const id in this.orders) this.#watch(id);
  }

  /**
   * @param {string} id
   * @param {Order} order
   * @param {string} link From its `#`.
   * @param {boolean} isChosen Whether the shop chose the id.
   */
  add(id, order, link, isChosen) {
    this.#commit([isChosen ? { id, order, fragment: link } : { id, order, link }]);
    this.#watch(id);
  }

  /** @param {string} payout */
  acceptPayout(payout) {
    this.#commit([{ shop: this.shop, payout }]);
  }

  /** @param {Notification} notification */
  markDelivered({ id, order }) {
    this.#commit([{ id: order, delivered: id }]);
  }

  /** Forgets how far the chain was read, but no order. */
  rewind() {
    this.#commit([{ shop: this.shop, reset: true }]);
  }

  /**
   * The link of an order that has no payment. Before 0.20.0, only that of a chosen id was kept.
   * @param {string} id
   */
  awaitedLink(id) {
    const order = this.#own(id);
    return order && !order.received ? (this.fragments.get(id) ?? this.#openLinks.get(id)) : undefined;
  }

  /**
   * @param {PaymentResponse[]} payments Those that follow the ones already read.
   * @param {Set<string>} verified The ids whose `awaitedLink` was paid.
   */
  bookPayments(payments, verified) {
    if (payments.length === 0) return;
    const changes = payments.flatMap((payment) => {
      const { invoice, payer, usdm, refunded, time } = payment;
      const known = this.#own(invoice);
      if (known === undefined || known.received !== undefined) return this.#refund(payment);
      // Once an order has expired, another till is free to use its id.
      if (time > (known.expiry ?? Infinity)) return [];
      const paid = this.awaitedLink(invoice) ? verified.has(invoice) : settles(payment, known);
      // Receivers know no event for this, so they hear of the order when it expires.
      if (!paid && usdm === known.usdm) return this.#announced(invoice, { ...known, taken: true }, []);
      const order = { ...known, paid, payer, received: usdm, refunded, expired: undefined, taken: undefined };
      return this.#announced(invoice, order, paymentEvents(order));
    });
    this.#commit([...changes, { shop: this.shop, invoices: payments.map(({ invoice }) => invoice) }]);
  }

  /**
   * @param {{ invoice: string, refunded: string }[]} totals Of payments that were booked, oldest first.
   * @param {RefundsRead} [refunds]
   */
  bookRefunds(totals, refunds) {
    const changes = totals.flatMap((total) => this.#refund(total));
    this.#commit(refunds ? [...changes, { shop: this.shop, refunds }] : changes);
  }

  /**
   * Marks the orders that nobody can pay anymore.
   * @param {number} time The time of a block up to which all payments are booked, in whole seconds.
   */
  expire(time) {
    const changes = [];
    while (changes.length < MAX_EXPIRIES) {
      const id = this.#expiring.takeBelow(time);
      if (id === undefined) break;
      const order = this.#unsettled(id);
      if (order) changes.push(this.#announced(id, { ...order, expired: true }, ["order.expired"]));
    }
    try {
      this.#commit(changes);
    } catch (error) {
      for (const { id } of changes) this.#watch(id);
      throw error;
    }
  }

  /** @param {string} id */
  #own(id) {
    const order = this.orders[id];
    return (order?.shop ?? this.shop) === this.shop ? order : undefined;
  }

  /** @param {string} id */
  #unsettled(id) {
    const order = this.#own(id);
    return order?.received === undefined && !order?.expired ? order : undefined;
  }

  /** @param {string} id */
  #watch(id) {
    const expiry = this.#unsettled(id)?.expiry;
    if (expiry !== undefined) this.#expiring.add(id, expiry);
  }

  /** @param {{ invoice: string, refunded: string }} total */
  #refund({ invoice, refunded }) {
    const order = this.#own(invoice);
    if (order?.refunded === undefined || BigInt(refunded) <= BigInt(order.refunded)) return [];
    return [this.#announced(invoice, { ...order, refunded }, ["order.refunded"])];
  }

  /**
   * @param {string} id
   * @param {Order} order
   * @param {EventType[]} events
   */
  #announced(id, order, events) {
    return { id, order, events: events.filter(this.#notifies), timestamp: new Date().toISOString() };
  }

  /** @param {Change[]} changes */
  #commit(changes) {
    if (changes.length === 0) return;
    this.#append(changes);
    for (const change of changes) this.#apply(change);
    for (const { id, order, events } of changes.filter((change) => "order" in change)) {
      const { received, usdm, payer, refunded } = order;
      if (received)
        console.log(`order ${id}: ${received} of ${usdm} uusdm paid by ${payer}, ${refunded} refunded`);
      if (events?.length) this.onNotification(id);
    }
  }

  /** @param {Change} change */
  #apply(change) {
    if ("order" in change) this.#applyToOrder(change);
    else if ("delivered" in change) this.#dequeue(change.id, change.delivered);
    else if (change.shop === this.shop) this.#applyToShop(change);
  }

  /** @param {ShopChange} change */
  #applyToShop({ payout = this.payout, reset, invoices = [], refunds = this.refunds }) {
    this.payout = payout;
    this.refunds = reset ? NO_REFUNDS : refunds;
    if (reset) this.payments.clear();
    for (const invoice of invoices) this.payments.set(invoice, this.payments.size + 1);
  }

  /** @param {OrderChange} change */
  #applyToOrder({ id, order, fragment, link, events = [], timestamp }) {
    // In a journal of 0.19.0, a payment can follow an expiry, and withdraws its notification.
    if (this.orders[id]?.expired && !order.expired)
      this.#dequeue(id, this.#eventId("order.expired", id, order));
    this.orders[id] = order;
    if (fragment) this.fragments.set(id, fragment);
    if (link) this.#openLinks.set(id, link);
    if (!this.#unsettled(id)) this.#openLinks.delete(id);
    for (const type of events) {
      const body = JSON.stringify({ type, timestamp, id, ...order });
      this.#enqueue({ id: this.#eventId(type, id, order), order: id, body });
    }
  }

  /**
   * An event keeps its id even if the books are restored from a backup, so that the receiver can skip it.
   * @param {EventType} type
   * @param {string} id
   * @param {Order} order
   */
  #eventId(type, id, { refunded, shop }) {
    const event = [type, id, type === "order.refunded" ? refunded : ""];
    // Two shops can choose the same id, and share a receiver.
    if (this.fragments.has(id)) event.push(shop);
    return `msg_${createHash("sha256").update(event.join()).digest("hex").slice(0, 32)}`;
  }

  /** @param {Notification} notification */
  #enqueue(notification) {
    this.outbox.set(notification.order, [...(this.outbox.get(notification.order) ?? []), notification]);
  }

  /**
   * @param {string} order
   * @param {string} eventId
   */
  #dequeue(order, eventId) {
    const rest = this.outbox.get(order)?.filter(({ id }) => id !== eventId);
    if (rest?.length) this.outbox.set(order, rest);
    else this.outbox.delete(order);
  }
}
