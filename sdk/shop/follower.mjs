// Follows a merchant's payments and refunds. Each response may come from another node, and any of them may lag.

import { latestBlock, OLDEST_SUPPORTED, olderContracts, parseLink, runQuery, verifyPayment } from "mars-sdk";
import { BadSetting } from "./errors.mjs";
import { isSignedBy } from "./till.mjs";

/** @import { Mars } from "mars-sdk" */
/** @import { PaymentResponse } from "mars-sdk/schema/payments" */

const PAGE = 100;
/** A node that shows no new block in this many polls gives way to the next in the network file. */
const PATIENCE = 20;

/**
 * The newest block, if the node runs the right chain.
 * @param {Mars} mars
 */
export async function checkedBlock({ rpc, network }) {
  const { address } = rpc;
  const block = await latestBlock(rpc);
  if (block.chainId === network.file.chain_id) return block;
  // Another request may have moved on already.
  if (rpc.address === address) rpc.next();
  throw new Error(`the node runs ${block.chainId}, but the network file is for ${network.file.chain_id}`);
}

/**
 * Throws `BadSetting` if the deployment is too old for this server. False if the node does not tell.
 * @param {Mars} mars
 */
export async function checkContracts(mars) {
  const older = await checkedBlock(mars)
    .then(() => olderContracts(mars, mars.network))
    .catch((error) => console.error(`the versions of the contracts are unknown: ${error.message}`));
  if (!older) return false;
  if (older.length === 0) return true;
  const names = older.map(({ name, version }) => `${name} ${version}`).join(", ");
  throw new BadSetting(
    `this server needs the contracts of ${OLDEST_SUPPORTED} or later, but the network has ${names}; ` +
      "run your previous server until the DAO has upgraded them: docs/operate/upgrade.md#upgrade-the-contracts",
  );
}

/** @type {(payment: PaymentResponse, ownKey: string) => string} */
function whyTaken({ payment, key }, ownKey) {
  const paid = `payment ${payment} was for another invoice with its id and amount`;
  if (!key) return `${paid}, from another till or from before a backup was restored`;
  if (key !== ownKey) return `${paid}, signed by the till ${key}; give each till its own ids`;
  return `${paid}, signed with this server's key before a backup was restored, or by a copy of its folder; deliver or refund it by hand`;
}

/**
 * Returns a function that books whatever has happened since its last call.
 * @param {Mars} mars
 * @param {number} merchant
 * @param {import("./books.mjs").Books} books
 * @param {string} publicKey That of the server's till.
 */
export function follow(mars, merchant, books, publicKey) {
  const { network, rpc } = mars;
  let progress = { height: 0, polls: 0 };
  /** How far the search for undated refunds has come. A node may prune its block before it ends. */
  let search = { total: "0", read: 0 };

  /**
   * @param {number} after The number of a payment that is not the last one at this height.
   * @param {number} height
   */
  async function paymentsAfter(after, height) {
    const query = network.query("payments", { payments: { merchant, start_after: after, limit: PAGE } });
    const { payments } = (await runQuery(rpc, query, height)).value;
    if (payments.length === 0) throw new Error(`the node does not list payment ${after + 1}`);
    return payments;
  }

  /** @param {PaymentResponse} payment */
  async function paysAwaitedLink(payment) {
    const signed = parseLink(books.awaitedLink(payment.invoice) ?? "");
    return signed !== undefined && verifyPayment(rpc, payment, signed, { verify: isSignedBy });
  }

  /** @param {PaymentResponse[]} payments */
  async function book(payments) {
    const verdicts = await Promise.all(payments.map(paysAwaitedLink));
    const verified = payments.filter((_, at) => verdicts[at]).map(({ invoice }) => invoice);
    books.bookPayments(payments, new Set(verified));
    for (const payment of payments.filter(({ invoice }) => books.orders[invoice]?.taken))
      console.error(`order ${payment.invoice} cannot be paid: ${whyTaken(payment, publicKey)}`);
  }

  /** @type {(count: number, height: number) => Promise<void>} */
  async function readPayments(count, height) {
    // A node that lags has fewer payments than the books. A practice chain that was reset has other ones.
    const shared = Math.min(count, books.payments.size);
    const [last] = shared > 0 ? await paymentsAfter(shared - 1, height) : [];
    if (last && books.payments.get(last.invoice) !== shared) books.rewind();
    while (books.payments.size < count) await book(await paymentsAfter(books.payments.size, height));
  }

  /** @type {(total: string, payments: number, height: number) => Promise<void>} */
  async function readRefunds(total, payments, height) {
    while (BigInt(books.refunds.total) < BigInt(total)) {
      const { count } = books.refunds;
      const query = network.query("payments", { refunds: { merchant, start_after: count, limit: PAGE } });
      const { refunds } = (await runQuery(rpc, query, height)).value;
      if (refunds.length === 0) return searchRefunds(total, payments, height);
      const sum = refunds.reduce((sum, { usdm }) => sum + BigInt(usdm), BigInt(books.refunds.total));
      books.bookRefunds(refunds, { count: count + refunds.length, total: `${sum}` });
    }
  }

  /**
   * An undated refund is stored only in its payment.
   * @type {typeof readRefunds}
   */
  async function searchRefunds(total, payments, height) {
    if (search.total !== total) search = { total, read: 0 };
    while (search.read < payments) {
      const page = await paymentsAfter(search.read, height);
      books.bookRefunds(page);
      search.read += page.length;
    }
    books.bookRefunds([], { ...books.refunds, total });
    search.read = 0;
  }

  return async function collect() {
    if (++progress.polls % PATIENCE === 0) rpc.next();
    const block = await checkedBlock(mars);
    const { value, height } = await runQuery(rpc, network.query("payments", { merchant: { merchant } }));
    await readPayments(value.payments, height);
    // Only a block's time counts, and only once every payment up to that block is booked.
    if (height >= block.height) books.expire(Math.floor(block.time));
    await readRefunds(value.refunded, value.payments, height);
    if (height > progress.height) progress = { height, polls: 0 };
  };
}
