#!/usr/bin/env node
// A small shop that is paid in USDM. It signs invoices, waits for their payments, and notifies a webhook. Its books are
// in a folder, so after a crash it continues where it stopped. docs/guides/shop.md shows how to run it,
// and the README in this folder is its reference.

import { once } from "node:events";
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

import { Unreachable } from "mars-sdk";
import { BadSetting, load } from "./errors.mjs";
import { filesIn, openBooks, openKeys } from "./folder.mjs";
import { checkContracts, checkedBlock, follow } from "./follower.mjs";
import { Notifier } from "./notifier.mjs";
import { Rates } from "./rates.mjs";
import { answer } from "./routes.mjs";
import { openNetwork, readSettings, USAGE } from "./settings.mjs";
import { openShop } from "./shop.mjs";

const POLL_EVERY_MS = 1_000;
/** How long the start waits for the versions of the contracts. A later answer can still end the server. */
const CHECK_WITHIN_MS = 5_000;

/** @type {(shop: import("./routes.mjs").Shop, port: number) => Promise<string>} */
async function listen(shop, port) {
  const server = createServer(async (request, response) => {
    const { status, headers, body } = await answer(shop, request);
    response.writeHead(status, headers).end(body);
  });
  await load(`--port ${port}`, () => once(server.listen(port, "127.0.0.1"), "listening"));
  return `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}`;
}

async function main() {
  const settings = await readSettings();
  if (settings.help) return console.log(USAGE);
  const { folder, merchant, payout, webhook, rateSource, page } = settings;
  const { till, secret } = await openKeys(folder);
  if (merchant === undefined)
    return console.log(`marsd tx payments open "My shop" --till ${till.publicKey} --from minter`);

  const { mars, contract } = await openNetwork(settings);
  let isChecked = await Promise.race([checkContracts(mars), sleep(CHECK_WITHIN_MS, false)]);

  const files = filesIn(folder);
  const books = await openBooks(folder, `${mars.network.file.chain_id}/${contract}/${merchant}`, settings);
  const notifier = webhook ? await load(files.secret, () => new Notifier(books, webhook, secret)) : undefined;
  const rates = rateSource ? new Rates(rateSource, files.rates) : undefined;
  const shop = openShop({ mars, merchant, till, books, rates, page, payout });

  // A shop that has sold before starts whatever its merchant is now, because it has payments to book and to announce.
  const isNew = books.payout === undefined;
  const checked = checkedBlock(mars)
    .then(shop.checkMerchant)
    .catch((error) => {
      const problem = `--merchant ${merchant} cannot take orders: ${error.message}`;
      if (isNew && !(error instanceof Unreachable)) throw new BadSetting(problem);
      console.error(problem);
    });
  if (isNew) await checked;

  console.log(await listen(shop, settings.port));
  notifier?.start();
  const collect = follow(mars, merchant, books, till.publicKey);
  for (;;) {
    void rates?.refresh();
    if (!isChecked) isChecked = await checkContracts(mars);
    await collect().catch((error) => console.error(error.message)); // tried again
    await sleep(POLL_EVERY_MS);
  }
}

// A log that cannot be written, as on a full disk, must not end the server.
for (const log of [process.stdout, process.stderr]) log.on("error", () => {});

await main().catch((error) => {
  if (!(error instanceof BadSetting)) throw error;
  console.error(error.message);
  process.exit(3);
});
