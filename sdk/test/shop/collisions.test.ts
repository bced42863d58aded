// Several tills of one merchant issue the same id for the same amount.

import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

import { KEY, pathOf, runningShop, type TestShop } from "./server.js";

/** That of stored/0.19.0/till.pem. */
const OTHER_KEY = "03d0d41ed827c765e5502cb153765fa7d9aa4fd76c8183f52f1d072dff568cb2f7";

const statementOf = async ({ url }: TestShop) => (await fetch(`${url}/statement?period=2000..2099`)).text();

test("an open order whose id is taken gets no payment and no refund, and expires", async () => {
  const shop = await runningShop();
  const order = (id: string) => shop.order(`${id && `id=${id}&`}usdm=40&reference=mine`);
  const [chosen, generated, twin] = [await order("1001"), await order(""), await order("1002")];
  await shop.start();
  shop.pay(chosen, OTHER_KEY);
  shop.pay(generated, OTHER_KEY);
  shop.pay({ ...twin, expiry: twin.expiry + 1 });
  shop.refund("1001", 1n);
  await expect.poll(() => shop.get("1002")).toMatchObject({ paid: false, taken: true });
  await shop.logs(`signed by the till ${OTHER_KEY}`);
  expect(await order("1001")).toMatchObject({ status: 409, reason: "taken" });
  expect(await statementOf(shop)).not.toContain("mine");
  await shop.start();
  shop.merchant.time = chosen.expiry + 1;
  for (const { id } of [chosen, generated, twin]) await shop.hears(id, "order.expired");
  expect(await shop.get("1001")).not.toHaveProperty("received");
});

test("a payment after an order's expiry is not its payment, even if the server was down", async () => {
  const shop = await runningShop();
  const { expiry } = await shop.order("id=same&usdm=1&reference=mine");
  await shop.order("id=other&usdm=2");
  await shop.order("id=last&usdm=1");
  await shop.kill();
  shop.merchant.time = expiry;
  shop.pay({ id: "last", usdm: "1000000" });
  shop.merchant.time++;
  for (const id of ["same", "other"]) shop.pay({ id, usdm: "1000000" });
  await shop.start();
  await shop.hears("last", "order.paid");
  for (const id of ["same", "other"]) await shop.hears(id, "order.expired");
  expect(await statementOf(shop)).not.toContain("mine");
});

test("an order is settled by the key that signed it, even if that was replaced since", async () => {
  const shop = await runningShop();
  const order = await shop.order();
  await shop.kill();
  shop.pay(order, KEY);
  cpSync(pathOf("stored/0.19.0/till.pem"), join(shop.folder, "till.pem"));
  shop.merchant.key = OTHER_KEY;
  await shop.start();
  await shop.hears(order.id, "order.paid");
});

test("a stored payment without a key counts by its amount and time", async () => {
  const shop = await runningShop();
  const orders = await Promise.all(["usdm=1", "usdm=1&id=1"].map((query) => shop.order(query)));
  for (const { id, usdm } of orders) shop.pay({ id, usdm });
  for (const { id } of orders) await shop.hears(id, "order.paid");
});

test("the payment of a link that a restored backup forgot is logged, but not announced", async () => {
  const shop = await runningShop();
  const forgotten = await shop.order("id=7&usdm=1");
  await shop.kill();
  rmSync(shop.journal);
  shop.merchant.time++;
  await shop.start();
  const { expiry } = await shop.order("id=7&usdm=1");
  shop.pay(forgotten);
  await shop.logs("signed with this server's key before a backup was restored");
  shop.merchant.time = expiry + 1;
  await shop.hears("7", "order.expired");
});
