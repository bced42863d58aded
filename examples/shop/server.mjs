// A small shop that is paid in USDM. It signs invoices, waits for their payments, and notifies a webhook. Its books are
// in a file, so after a crash it continues where it stopped. docs/guides/shop.md shows how to run it.

import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { homedir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";

// In your own project, import from "mars-sdk". Here, scripts/start or sdk/build has compiled it.
import { Mars } from "../../sdk/dist/index.js";
import { Books } from "./books.mjs";
import { secretIn } from "./disk.mjs";
import { Notifier, newSecret } from "./notifier.mjs";
import { answer } from "./routes.mjs";
import { openShop } from "./shop.mjs";
import { openTill } from "./till.mjs";

const POLL_EVERY_MS = 1_000;

const home = process.env.MARSD_HOME ?? join(homedir(), ".marsd");
const { values: options } = parseArgs({
  options: {
    folder: { type: "string", default: "shop" }, // the till key, the webhook's secret and the books
    network: { type: "string", default: join(home, "network.json") },
    merchant: { type: "string" },
    payout: { type: "string" }, // accepts a new payout address of the merchant
    webhook: { type: "string" }, // gets a POST when an order is paid, expires or is refunded
    "rate-source": { type: "string" }, // exchange rates, for orders that give none
    port: { type: "string", default: "8300" },
    page: { type: "string", default: "http://127.0.0.1:8180/" }, // shows the invoice to the customer
  },
});
const { folder, network, merchant, payout, webhook, page } = options;

/**
 * Opens a file, or exits with an error that names it.
 * @type {<T>(file: string, open: (file: string) => T) => T}
 */
function load(file, open) {
  try {
    return open(file);
  } catch (error) {
    console.error(`${file} cannot be used: ${error}`);
    return process.exit(3);
  }
}

const till = load(join(folder, "till.pem"), openTill);
const secretFile = join(folder, "webhook-secret");
const secret = load(secretFile, (file) => secretIn(file, newSecret));
if (merchant === undefined) {
  console.log(`marsd tx payments open "My shop" --till ${till.publicKey} --from minter`);
  process.exit();
}
if (!existsSync(network)) {
  console.error(`there is no network file ${network}; set MARSD_HOME or --network`);
  process.exit(3);
}
const mars = load(network, (file) => new Mars(JSON.parse(readFileSync(file, "utf8"))));
const books = load(join(folder, "books.json"), (file) => new Books(file, { notifies: Boolean(webhook) }));
const notifier = webhook ? load(secretFile, () => new Notifier(books, webhook, secret)) : undefined;
const shop = openShop({ mars, merchant: Number(merchant), till, books, page, payout });

const server = createServer(async (request, response) => {
  const { status, headers, body } = await answer(
    { shop, books, rateSource: options["rate-source"] },
    request,
  );
  response.writeHead(status, headers).end(body);
});
await once(server.listen(Number(options.port), "127.0.0.1"), "listening");
const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
console.log(`http://127.0.0.1:${port}`);

// What was waiting goes out even if the node is down.
notifier?.deliver();
for (;;) {
  await shop.collect().catch((error) => console.error(error.message)); // tried again
  notifier?.deliver();
  await sleep(POLL_EVERY_MS);
}
