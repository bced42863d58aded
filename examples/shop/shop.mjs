// A merchant on the chain: issues its invoices and follows its payments.

import { randomUUID } from "node:crypto";

import { issueInvoice, latestBlock, readStatement, runQuery } from "../../sdk/dist/index.js";

/** @import { InvoiceDetails, Mars } from "../../sdk/dist/index.js" */

const EXPIRES_AFTER = 900; // seconds

/**
 * @param {object} settings
 * @param {Mars} settings.mars
 * @param {number} settings.merchant
 * @param {ReturnType<typeof import("./till.mjs").openTill>} settings.till
 * @param {import("./books.mjs").Books} settings.books
 * @param {string} settings.page
 * @param {string | undefined} settings.payout
 */
export function openShop({ mars, merchant, till, books, page, payout: accepted }) {
  const { network, rpc } = mars;
  const [chainId, contract] = [network.file.chain_id, network.address("payments")];
  const shop = `${chainId}/${contract}/${merchant}`;
  const merchantQuery = network.query("payments", { merchant: { merchant } });
  /** How far the payments were read. Not stored, because the next start may be for another merchant or chain. */
  let read = { last: 0, refunded: "0" };

  /** Anybody can list this till's key in a merchant, so the shop shows the payout address once and then insists on it. */
  async function checkMerchant() {
    const { name, payout, keys } = (await mars.query(merchantQuery)).details;
    if (!keys.includes(till.publicKey))
      throw new Error(`merchant ${merchant} does not list the key of this till`);
    const expected = accepted ?? books.payouts[shop] ?? payout;
    if (payout !== expected)
      throw new Error(`payments would go to ${payout}, not to ${expected}; see --payout`);
    if (books.payouts[shop] === payout) return;
    console.error(`payments go to ${payout}, for merchant ${merchant}, called ${JSON.stringify(name)}`);
    books.payouts[shop] = payout;
  }

  /**
   * @param {string} usdm In uusdm.
   * @param {InvoiceDetails} details
   */
  async function order(usdm, details) {
    await checkMerchant();
    const expiry = (await mars.now()) + EXPIRES_AFTER;
    const { reference, description, returnUrl, price } = details;
    const issued = await issueInvoice(page, till.sign, {
      chainId,
      contract,
      invoice: { merchant, id: randomUUID(), usdm, expiry },
      // A reference alone stays in the books, because shops also keep private data in it.
      details: description || returnUrl || price ? details : undefined,
    });
    const { id } = issued.invoice;
    books.orders[id] = { usdm, reference, paid: false, ...issued.details, shop, expiry };
    books.save();
    return { id, link: issued.link, usdm, expiry };
  }

  /** Books new payments. After a refund, or a reset of the chain, it reads all of them again. */
  async function collect() {
    // Everything is read from one block, or a lagging node could hide a refund, or let a paid order expire.
    const { height, time } = await latestBlock(rpc);
    const { payments: count, refunded } = (await runQuery(rpc, merchantQuery, height)).value;
    if (refunded !== read.refunded || count < read.last) read = { last: 0, refunded };
    while (read.last < count) {
      const query = network.query("payments", { payments: { merchant, start_after: read.last, limit: 100 } });
      const { payments } = (await runQuery(rpc, query, height)).value;
      if (payments.length === 0) throw new Error(`the node lists only ${read.last} of ${count} payments`);
      books.book(shop, payments);
      read.last += payments.length;
    }
    books.expire(shop, Math.floor(time));
  }

  /**
   * @param {string} period
   * @param {string | undefined} timeZone
   */
  const statement = (period, timeZone) =>
    readStatement(mars, { merchant, period, timeZone, sales: books.orders });

  return { order, collect, statement };
}
