// A small shop that is paid in USDM. It signs invoices, waits for their payments, and keeps its books in a file, so that it
// continues after a restart where it stopped. docs/guides/shop.md shows how to run it.

import { createPrivateKey, createPublicKey, generateKeyPairSync, randomUUID, sign } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { homedir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";

// In your own project, import from "mars-sdk". Here, scripts/start or sdk/build has compiled it.
import { invoiceText, Mars, parseUnits, paymentLink, runQuery } from "../../sdk/dist/index.js";

const home = process.env.MARSD_HOME ?? join(homedir(), ".marsd");
const { values: options } = parseArgs({
  options: {
    folder: { type: "string", default: "shop" }, // the till key and the books
    network: { type: "string", default: join(home, "network.json") },
    merchant: { type: "string" },
    payout: { type: "string" }, // accepts a new payout address of the merchant
    webhook: { type: "string" }, // gets a POST with every order that was paid or refunded
    port: { type: "string", default: "8300" },
    page: { type: "string", default: "http://127.0.0.1:8180/" }, // shows the invoice to the customer
  },
});
const EXPIRES_AFTER = 900; // seconds
const MIN_INVOICE = 10_000n; // uusdm
const POLL_EVERY = 1_000; // milliseconds

/** The key of the till. It can do nothing but sign invoices. */
function till() {
  const file = join(options.folder, "till.pem");
  if (!existsSync(file)) {
    mkdirSync(options.folder, { recursive: true });
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "secp256k1" });
    writeFileSync(file, privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
  }
  return createPrivateKey(readFileSync(file));
}

function publicKey(key) {
  const { x, y } = createPublicKey(key).export({ format: "jwk" });
  const [left, right] = [x, y].map((part) => Buffer.from(part, "base64url"));
  return Buffer.concat([Buffer.of(right.at(-1) % 2 === 0 ? 2 : 3), left]).toString("hex");
}

const key = till();
if (options.merchant === undefined) {
  console.log(`marsd tx payments open "My shop" --till ${publicKey(key)} --from minter`);
  process.exit();
}
const merchant = Number(options.merchant);
if (!existsSync(options.network)) {
  console.error(`there is no network file ${options.network}; set MARSD_HOME or --network`);
  process.exit(3);
}
const mars = new Mars(JSON.parse(readFileSync(options.network, "utf8")));
const chainId = mars.network.file.chain_id;
const contract = mars.network.address("payments");
const query = (message, height) => runQuery(mars.rpc, mars.network.query("payments", message), height);

/** Orders by id, the ids that the webhook has yet to be told of, and the payout address of each merchant. */
const file = join(options.folder, "books.json");
const { orders = {}, untold = [], payouts = {} } = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
const findOrder = (id) => (Object.hasOwn(orders, id) ? orders[id] : undefined);
function save() {
  writeFileSync(`${file}.new`, JSON.stringify({ orders, untold, payouts }, null, 2));
  renameSync(`${file}.new`, file); // never half a file
}

/** Anybody can list this till's key in a merchant, so the shop shows the payout address once and then insists on it. */
async function checkMerchant() {
  const { name, payout, keys } = (await query({ merchant: { merchant } })).value.details;
  if (!keys.includes(publicKey(key))) throw new Error(`merchant ${merchant} does not list the key of this till`);
  const place = `${chainId}/${contract}/${merchant}`;
  const expected = options.payout ?? payouts[place] ?? payout;
  if (payout !== expected) throw new Error(`payments would go to ${payout}, not to ${expected}; see --payout`);
  if (payouts[place] !== payout) console.error(`payments go to ${payout}, for merchant ${merchant}, called ${JSON.stringify(name)}`);
  payouts[place] = payout;
}

async function order(usdm, reference) {
  await checkMerchant();
  const id = randomUUID();
  const unsigned = { chainId, contract, invoice: { merchant, id, usdm, expiry: (await mars.now()) + EXPIRES_AFTER } };
  const signature = sign("sha256", Buffer.from(invoiceText(unsigned)), { key, dsaEncoding: "ieee-p1363" }).toString("hex");
  const link = paymentLink(options.page, { ...unsigned, signature });
  orders[id] = { usdm, reference, paid: false };
  save();
  return { id, link };
}

/** Books a payment. Any till of the merchant can sign the id of an order, so the amount has to match too. */
function book({ invoice, payer, usdm, refunded }) {
  const found = findOrder(invoice);
  if (found === undefined || (found.received === usdm && found.refunded === refunded)) return;
  Object.assign(found, { paid: usdm === found.usdm, payer, received: usdm, refunded });
  if (options.webhook !== undefined && !untold.includes(invoice)) untold.push(invoice);
  save();
  console.log(`order ${invoice}: ${usdm} of ${found.usdm} uusdm paid by ${payer}, ${refunded} refunded`);
}

/** How far the payments were read. Not stored, because the next start may be for another merchant or chain. */
let read = { last: 0, refunded: "0" };

/** Books new payments. After a refund, or a reset of the chain, it reads all of them again. */
async function collect() {
  // Everything is read from one block, or a lagging node could hide a refund for good.
  const { value, height } = await query({ merchant: { merchant } });
  const { payments: count, refunded } = value;
  if (refunded !== read.refunded || count < read.last) read = { last: 0, refunded };
  while (read.last < count) {
    const { payments } = (await query({ payments: { merchant, start_after: read.last, limit: 100 } }, height)).value;
    if (payments.length === 0) return;
    payments.forEach(book);
    read.last = payments.at(-1).payment;
  }
}

/** Tells the webhook of every changed order at least once. */
async function tell() {
  while (options.webhook !== undefined && untold.length > 0) {
    const [id] = untold;
    const request = { method: "POST", headers: { "content-type": "application/json" } };
    const body = JSON.stringify({ id, ...orders[id] });
    const answer = await fetch(options.webhook, { ...request, body, signal: AbortSignal.timeout(5_000) });
    await answer.body?.cancel();
    if (!answer.ok) throw new Error(`the webhook answered ${answer.status}`);
    untold.shift();
    save();
  }
}

/** `POST /orders?usdm=12.5&reference=table-4` makes an order, `GET /orders/ID` says whether it was paid. */
async function answer(request) {
  const url = new URL(request.url, "http://shop");
  if (request.method === "POST" && url.pathname === "/orders") {
    const amount = url.searchParams.get("usdm") ?? "";
    const usdm = /^\d{1,9}(\.\d{1,6})?$/.test(amount) ? parseUnits(amount, 6) : 0n;
    if (usdm < MIN_INVOICE) return [400, { error: "usdm is an amount like 12.5, and at least 0.01" }];
    return [201, await order(String(usdm), url.searchParams.get("reference") ?? undefined)];
  }
  const found = findOrder(url.pathname.replace("/orders/", ""));
  return found === undefined ? [404, { error: "there is no such order" }] : [200, found];
}

const server = createServer(async (request, response) => {
  const [status, body] = await answer(request).catch((error) => [502, { error: error.message }]);
  response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
});
server.listen(Number(options.port), "127.0.0.1", () => console.log(`http://127.0.0.1:${server.address().port}`));
for (;;) {
  for (const step of [collect, tell]) await step().catch((error) => console.error(error.message)); // tried again
  await new Promise((resolve) => setTimeout(resolve, POLL_EVERY));
}
