// The folder that each release's shop server wrote still opens. Never change a file in stored/; add a folder for a new
// format. The keys in them were made for this test.

import { cpSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { Webhook } from "standardwebhooks";
import { beforeAll, describe, expect, test } from "vitest";

import { build, KEY, newShop, pathOf, SOON, type TestShop } from "./server.js";

type Order = { usdm: string; reference?: string; payer?: string; received?: string; refunded?: string };
type Books = { orders: Record<string, Order>; outbox?: { id: string; body: string }[] };

const booksIn = (folder: string): Books => JSON.parse(readFileSync(join(folder, "books.json"), "utf8"));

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
    key: KEY,
    waiting: [...WAITING, "expired: order.expired"],
  },
];

/** A copy of a folder, with a node that has the payments in its books. */
async function copyOf(stored: string, key: string): Promise<TestShop> {
  const shop = await newShop();
  rmSync(shop.folder, { recursive: true });
  cpSync(stored, shop.folder, { recursive: true });
  const payments = Object.entries(booksIn(stored).orders).flatMap(
    ([invoice, { payer = "", received, refunded = "" }]) =>
      received ? { invoice, payer, usdm: received, refunded } : [],
  );
  Object.assign(shop.merchant, { key, payments, time: 1_800_001_000 }); // when the folders were stored
  return shop;
}

beforeAll(build, 120_000);

describe.each(RELEASES)("the shop's folder of $release", ({ release, key, waiting }) => {
  const stored = pathOf(`stored/${release}`);
  const { orders, outbox = [] } = booksIn(stored);

  test("keeps its orders and its waiting notifications, and books a payment of an open order", async () => {
    const shop = await copyOf(stored, key);
    const {
      folder,
      merchant,
      hook: { calls },
    } = shop;
    await shop.start();
    for (const [id, order] of Object.entries(orders)) expect(await shop.get(id)).toEqual(order);

    const [invoice, order] =
      Object.entries(orders).find(([, { reference }]) => reference === "open") ?? expect.unreachable();
    merchant.payments.push({ invoice, payer: "mars1late", usdm: order.usdm, refunded: "0" });
    const paid = { ...order, paid: true, payer: "mars1late", received: order.usdm, refunded: "0" };
    await expect.poll(() => calls.length, SOON).toBe(waiting.length + 1);
    await shop.polled();
    await shop.start();
    await shop.polled();
    for (const [id, kept] of Object.entries({ ...orders, [invoice]: paid }))
      expect(await shop.get(id)).toEqual(kept);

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
    const shop = await copyOf(stored, key);
    shop.merchant.payout = "mars1stranger";
    await shop.start();
    expect((await shop.order()).error).toContain("would go to mars1stranger, not to mars1cafe");
    shop.merchant.payout = "mars1cafe";
    expect((await shop.order()).status).toBe(201);
  });

  test.each([
    { hasSold: true, flags: [] },
    { hasSold: false, flags: [] },
    { hasSold: true, flags: ["--notify-expired"] },
  ])("announces expiries only if it did before, or is asked to: %j", async ({ hasSold, flags }) => {
    const shop = await copyOf(stored, key);
    if (!hasSold) rmSync(join(shop.folder, "books.json"));
    await shop.start();
    const { id, expiry } = await shop.order();
    await shop.kill();
    shop.merchant.time = expiry + 1;
    await shop.start(...flags);
    if (release !== "0.17.0" || flags.length > 0) return shop.hears(id, "order.expired");
    await expect.poll(() => shop.get(id), SOON).toMatchObject({ expired: true });
    await shop.polled();
    await shop.hears(id);
  });
});
