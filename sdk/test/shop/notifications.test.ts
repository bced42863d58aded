import { expect, test } from "vitest";

import { runningShop } from "./server.js";
import { nodeOf } from "./surroundings.js";

test("orders expire by the blocks of their own chain, and never behind a lagging node", async () => {
  const shop = await runningShop();
  const { merchant } = shop;
  const { time } = merchant;
  const offsets = [5, 1, 6, 3, 0, 4, 2];
  for (const offset of offsets) {
    merchant.time = time + offset;
    await shop.order(`id=${offset}&usdm=1`);
  }
  Object.assign(merchant, { chainId: "other-1", time: time + 9_999 });
  await shop.logs("the node runs other-1");
  Object.assign(merchant, { chainId: "mars-test-1", time: time + 903.9, lagsAt: 0 });
  shop.pay({ id: "1", usdm: "1000000", expiry: time + 901 });
  await shop.polled();
  expect(shop.hook.calls).toEqual([]);
  merchant.lagsAt = undefined;
  await shop.hears("1", "order.paid");
  await shop.hears("2", "order.expired");
  for (const id of offsets) expect("expired" in (await shop.get(`${id}`)), `${id}`).toBe([0, 2].includes(id));
});

test("a node of another chain gives way to the next one", async () => {
  const shop = await runningShop();
  const order = await shop.order();
  const stranger = { ...shop.merchant, payments: [], chainId: "other-1", time: order.expiry + 1 };
  shop.listNodes(await nodeOf(stranger), await nodeOf(shop.merchant));
  await shop.kill();
  shop.pay(order);
  await shop.start();
  await shop.hears(order.id, "order.paid");
});

test("a chain that was reset is read again, even if it has as many payments", async () => {
  const shop = await runningShop();
  const [first, second] = [await shop.order(), await shop.order()];
  shop.pay(first);
  await shop.hears(first.id, "order.paid");
  Object.assign(shop.merchant, { payments: [], time: second.expiry + 1 });
  shop.pay(second);
  await shop.hears(second.id, "order.paid");
});

test("refunds follow their payment, whether they have a date or not", async () => {
  const shop = await runningShop();
  const order = await shop.order();
  shop.pay(order);
  await shop.hears(order.id, "order.paid");
  shop.refund(order.id, 1n);
  shop.merchant.refunds = [];
  await shop.hears(order.id, "order.paid", "order.refunded");
  shop.refund(order.id, 2n);
  shop.refund(order.id, 3n);
  await expect
    .poll(() => shop.hook.calls.map(({ body }) => JSON.parse(body).refunded))
    .toEqual(["0", "1", "3", "6"]);
});

test("Retry-After sets the next attempt, and a backlog that hangs holds up no new order", async () => {
  const shop = await runningShop();
  shop.hook.respond = () => new Response(null, { status: 429, headers: { "retry-after": "120" } });
  for (const order of await Promise.all(Array.from({ length: 40 }, () => shop.order()))) shop.pay(order);
  await shop.logs("429; next attempt in 120 s");
  shop.hook.respond = (order) => (order === "new" ? new Response() : new Promise(() => {}));
  // Otherwise the backlog would make room by timing out.
  shop.nodeFlags = ["--import", "data:text/javascript,AbortSignal.timeout = () => undefined"];
  await shop.start();
  shop.pay(await shop.order("id=new&usdm=1"));
  await shop.hears("new", "order.paid");
  expect(shop.errors).not.toContain("next attempt");
});
