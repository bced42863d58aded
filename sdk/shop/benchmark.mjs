// Measures an order's whole life in books of several sizes: its invoice, a poll that books its payment, and the delivery
// of its notification. The disk and the webhook are real. A stand-in replaces the node, whose time is not the server's.
//
//   usage: node sdk/shop/benchmark.mjs [EARLIER_ORDERS…]      default: 1000 100000

import { once } from "node:events";
import { mkdtempSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";

import { Mars } from "mars-sdk";
import { decodeFields, encodeFields, fromHex, toBase64, toText } from "mars-sdk/wire";
import { replaceFile } from "./disk.mjs";
import { filesIn, openBooks, openKeys } from "./folder.mjs";
import { follow } from "./follower.mjs";
import { Notifier } from "./notifier.mjs";
import { openShop } from "./shop.mjs";

const SAMPLES = 101;
const [CHAIN, CONTRACT, PAYOUT, USDM] = ["mars-1", "mars1payments", "mars1cafe", "1000000"];
const SHOP = `${CHAIN}/${CONTRACT}/1`;
const NOW = Math.floor(Date.now() / 1000);

/**
 * @param {string} key
 * @param {string[]} paid Invoice ids.
 */
function standIn(key, paid) {
  const mars = new Mars({
    chain_id: CHAIN,
    chain_name: CHAIN,
    bech32_prefix: "mars",
    slip44: 118,
    fees: { fee_tokens: [] },
    apis: { rpc: [{ address: "unused" }], rest: [] },
    assets: [],
    mars: { contracts: { payments: { address: CONTRACT } } },
  });
  /** @param {{ payments?: { start_after: number, limit: number } }} query */
  function answer({ payments: page }) {
    if (!page) return { details: { payout: PAYOUT, keys: [key] }, payments: paid.length, refunded: "0" };
    const ids = paid.slice(page.start_after, page.start_after + page.limit);
    const payment = { payer: "mars1buyer", usdm: USDM, refunded: "0", time: NOW, key };
    return { payments: ids.map((invoice) => ({ invoice, ...payment })) };
  }
  Object.assign(mars.rpc, {
    call: async () => ({
      node_info: { network: CHAIN },
      sync_info: { latest_block_height: "1", latest_block_time: new Date(NOW * 1000).toJSON() },
    }),
    /** @type {(method: string, params: { data: string }) => Promise<object>} */
    batched: async (_, { data }) => {
      const value = JSON.stringify(answer(JSON.parse(toText(decodeFields(fromHex(data)).get(2)?.[0]))));
      return { response: { height: "1", value: toBase64(fromHex(encodeFields(value))) } };
    },
  });
  return mars;
}

/**
 * Writes a journal of orders that are paid, expired and open in equal parts. Returns the ids of the paid ones.
 * @param {string} journal
 * @param {number} count
 */
function writeHistory(journal, count) {
  const open = { usdm: USDM, paid: false, shop: SHOP, expiry: NOW + 900 };
  const states = [{ ...open, paid: true, received: USDM, refunded: "0" }, { ...open, expired: true }, open];
  const changes = Array.from({ length: count }, (_, n) => ({
    id: crypto.randomUUID(),
    order: states[n % 3],
  }));
  replaceFile(journal, changes.map((change) => `${JSON.stringify([change])}\n`).join(""));
  return changes.filter(({ order }) => order?.paid).map(({ id }) => `${id}`);
}

/**
 * @param {string} folder
 * @param {number} earlier
 * @param {string} webhook
 */
async function prepare(folder, earlier, webhook) {
  const { till, secret } = await openKeys(folder);
  const { journal } = filesIn(folder);
  const paid = writeHistory(journal, earlier);
  const books = await openBooks(folder, SHOP, { webhook });
  const mars = standIn(till.publicKey, paid);
  const shop = openShop({ mars, merchant: 1, till, books, page: "/" });
  const collect = follow(mars, 1, books, till.publicKey);
  new Notifier(books, webhook, secret).start();
  books.acceptPayout(PAYOUT);
  await collect();

  const size = () => statSync(journal).size;
  const before = size();
  /** @type {number[]} */
  const times = [];
  return {
    async sample() {
      const start = performance.now();
      paid.push((await shop.order({ usdm: "1", id: crypto.randomUUID() })).id);
      await collect();
      while (books.outbox.size > 0) await nextTurn();
      times.push(performance.now() - start);
    },
    report() {
      const median = times.sort((a, b) => a - b)[SAMPLES >> 1]?.toFixed(2);
      return `after ${earlier} orders: ${median} ms and ${(size() - before) / SAMPLES} bytes per order\n`;
    },
  };
}

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [1_000, 100_000];
if (!sizes.every((size) => Number.isInteger(size) && size >= 0)) {
  console.error("usage: node sdk/shop/benchmark.mjs [EARLIER_ORDERS…]");
  process.exit(2);
}
const home = mkdtempSync(join(tmpdir(), "mars-shop-"));
process.on("exit", () => rmSync(home, { recursive: true })).on("SIGINT", () => process.exit(130));
console.log = () => {}; // The books log every payment.
const receiver = createServer((_, response) => response.end()).unref();
await once(receiver.listen(0, "127.0.0.1"), "listening");
const { port } = /** @type {import("node:net").AddressInfo} */ (receiver.address());

const shops = [];
for (const size of sizes)
  shops.push(await prepare(join(home, `${shops.length}`), size, `http://127.0.0.1:${port}`));
// The shops take turns, so that other load on the machine slows them alike.
for (let round = 0; round < SAMPLES; round++) for (const shop of shops) await shop.sample();
for (const shop of shops) process.stdout.write(shop.report());
receiver.closeAllConnections();
