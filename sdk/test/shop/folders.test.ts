// The folder that each release's shop server wrote still opens. Never change a file in stored/; add a folder for a new
// format. The keys in them were made for this test.

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Webhook } from "standardwebhooks";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";

import { file } from "../network.js";
import { type Merchant, nodeOf, webhook } from "./surroundings.js";

type Order = { usdm: string; reference?: string; payer?: string; received?: string; refunded?: string };
type Books = { orders: Record<string, Order>; payouts: object; outbox?: { id: string; body: string }[] };

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const booksIn = (folder: string): Books => JSON.parse(readFileSync(join(folder, "books.json"), "utf8"));

/** When the folders were stored, in seconds. */
const NOW = 1_800_001_000;
const SOON = { timeout: 20_000 };

/** An order's reference names its state. `waiting` has what the webhook had refused. */
const WAITING = [
  "paid: order.paid",
  "underpaid: order.wrong_amount",
  "refunded: order.paid",
  "refunded: order.refunded",
];
const RELEASES = [
  {
    release: "0.17.0",
    key: "0321d0eb71484afc8327011691e986c35e33252b41ebfa26bbd151b02d2beac96a",
    waiting: WAITING,
  },
  {
    release: "0.18.0",
    key: "0373dc76d3040adb2159a0150466981e325d97aee8ee8cdaf7622cda03dcb78d72",
    waiting: [...WAITING, "expired: order.expired"],
  },
];

/** Runs today's server on a copy of a folder, with a node that has the payments in its books. */
async function open(stored: string, key: string) {
  const folder = mkdtempSync(join(tmpdir(), "mars-shop-"));
  cpSync(stored, folder, { recursive: true });
  const payments = Object.entries(booksIn(stored).orders).flatMap(
    ([invoice, { payer = "", received, refunded = "" }]) =>
      received ? { invoice, payer, usdm: received, refunded } : [],
  );
  const merchant: Merchant = { key, payout: "mars1cafe", payments, time: NOW };
  const network = join(folder, "network.json");
  writeFileSync(network, JSON.stringify({ ...file, apis: { rpc: [{ address: await nodeOf(merchant) }] } }));
  const hook = await webhook();
  const flags = [
    "--folder",
    folder,
    "--network",
    network,
    "--merchant",
    "1",
    "--port",
    "0",
    "--webhook",
    hook.url,
  ];
  const server = spawn(process.execPath, [pathOf("../../../examples/shop/server.mjs"), ...flags]);
  let errors = "";
  server.stderr.on("data", (text) => {
    errors += text;
  });
  const closed = once(server, "close");
  onTestFinished(async () => {
    server.kill();
    await closed;
    rmSync(folder, { recursive: true });
  });
  const [printed] = (await Promise.race([once(server.stdout, "data"), closed.then(() => [])])) as unknown[];
  const url = printed ? `${printed}`.split("\n")[0] : expect.unreachable(errors);
  return { folder, merchant, calls: hook.calls, url };
}

beforeAll(() => void execFileSync(pathOf("../../build")), 120_000);

describe.each(RELEASES)("the shop's folder of $release", ({ release, key, waiting }) => {
  const stored = pathOf(`stored/${release}`);
  const { orders, payouts, outbox = [] } = booksIn(stored);

  test("keeps its orders and its waiting notifications, and books a payment of an open order", async () => {
    const { folder, merchant, calls, url } = await open(stored, key);
    for (const [id, order] of Object.entries(orders))
      expect(await (await fetch(`${url}/orders/${id}`)).json()).toEqual(order);

    const [invoice, order] =
      Object.entries(orders).find(([, { reference }]) => reference === "open") ?? expect.unreachable();
    merchant.payments.push({ invoice, payer: "mars1late", usdm: order.usdm, refunded: "0" });
    const paid = { ...order, paid: true, payer: "mars1late", received: order.usdm, refunded: "0" };
    await expect
      .poll(() => booksIn(folder), SOON)
      .toMatchObject({ orders: { ...orders, [invoice]: paid }, payouts, outbox: [] });

    // A release without a secret gets one at this start.
    const secret = readFileSync(join(release === "0.17.0" ? folder : stored, "webhook-secret"), "utf8");
    const events = calls.map(
      ({ body, headers }) => new Webhook(secret).verify(body, headers) as Order & { type: string },
    );
    const heard = events.map(({ reference, type }) => `${reference}: ${type}`);
    expect(heard.sort()).toEqual([...waiting, "open: order.paid"].sort());
    const delivered = calls.map(({ body, headers }) => [headers["webhook-id"], body]);
    expect(delivered).toEqual(expect.arrayContaining(outbox.map(({ id, body }) => [id, body])));
  });

  test("keeps its till's key, and the payout address that it accepted", async () => {
    const { merchant, url } = await open(stored, key);
    const order = () => fetch(`${url}/orders?usdm=1`, { method: "POST" });
    merchant.payout = "mars1stranger";
    expect(await (await order()).text()).toContain("would go to mars1stranger, not to mars1cafe");
    merchant.payout = "mars1cafe";
    expect((await order()).status).toBe(201);
  });
});
