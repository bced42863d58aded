// The server's folder, whichever release made it.

import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

import { Books } from "./books.mjs";
import { replaceFile, secretIn } from "./disk.mjs";
import { load } from "./errors.mjs";
import { openTill } from "./till.mjs";

/** @param {string} folder */
export const filesIn = (folder) => ({
  till: join(folder, "till.pem"),
  secret: join(folder, "webhook-secret"),
  journal: join(folder, "journal.jsonl"),
  rates: join(folder, "rates.json"),
  // The books up to 0.18.0. The journal continues them, so there is no conversion that a crash could interrupt.
  earlier: join(folder, "books.json"),
});

const newSecret = () => `whsec_${randomBytes(32).toString("base64")}\n`;

/** @param {string} folder */
export async function openKeys(folder) {
  const { till, secret, journal, earlier } = filesIn(folder);
  // Until its first order, 0.17.0 stored only a key. Empty books in its format keep that folder recognizable.
  if (existsSync(till) && ![secret, journal, earlier].some(existsSync))
    await load(earlier, (file) => replaceFile(file, JSON.stringify({ orders: {}, untold: [] })));
  // The secret comes first, so that a new folder never looks like that one.
  return {
    secret: await load(secret, (file) => secretIn(file, newSecret)),
    till: await load(till, openTill),
  };
}

/**
 * @param {string} folder
 * @param {string} shop
 * @param {{ webhook?: string | undefined, notifyExpired?: boolean }} settings
 */
export async function openBooks(folder, shop, { webhook, notifyExpired }) {
  const { earlier, journal } = filesIn(folder);
  const books = await load(earlier, (file) => {
    /** @type {import("./books.mjs").EarlierBooks} */
    const stored = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
    // A webhook that was written for 0.17.0 may take every notification for a payment.
    const expiries = notifyExpired || stored.untold === undefined;
    return new Books(shop, stored, (type) => Boolean(webhook) && (expiries || type !== "order.expired"));
  });
  await load(journal, (file) => books.open(file));
  return books;
}
