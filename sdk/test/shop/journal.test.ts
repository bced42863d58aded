import { execFileSync } from "node:child_process";
import { appendFileSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

import { newShop, pathOf, runningShop } from "./server.js";

test("a kill among simultaneous orders, and a torn write, lose no order that was acknowledged", async () => {
  const shop = await runningShop();
  const acknowledged: string[] = [];
  for (const torn of ["", '[{"id":"caf\xc3', '\0\0\0"}]\n']) {
    const requests = Array.from({ length: 20 }, async () => acknowledged.push((await shop.order()).id));
    await Promise.any(requests);
    await shop.kill();
    await Promise.allSettled(requests);
    appendFileSync(shop.journal, torn, "latin1");
    await shop.start();
  }
  acknowledged.push((await shop.order()).id);
  await shop.start();
  for (const id of acknowledged) expect(await shop.get(id)).toMatchObject({ usdm: "1000000" });

  writeFileSync(shop.journal, readFileSync(shop.journal, "utf8").replace("\n[", "\n\0"));
  await expect(shop.start()).rejects.toThrow("journal.jsonl cannot be used: line 2 is damaged");
});

test("a full disk refuses orders, and only delays notifications", async () => {
  const shop = await newShop();
  shop.fileLimit = "2";
  await shop.start();
  const [paid, unpaid] = [await shop.order(), await shop.order()];
  await expect.poll(async () => (await shop.order()).error).toContain("cannot be written");
  expect((await shop.order("id=late&usdm=1")).status).toBe(502);
  expect(await shop.get("late")).toEqual({ error: "there is no such order" });
  shop.pay(paid);
  shop.merchant.time = unpaid.expiry + 1;
  await shop.logs("cannot be written");
  shop.fileLimit = "unlimited";
  await shop.start();
  await shop.hears(paid.id, "order.paid");
  await shop.hears(unpaid.id, "order.expired");
});

test("a first start on a full disk leaves no part of a file", async () => {
  const shop = await newShop();
  rmSync(shop.folder, { recursive: true });
  shop.fileLimit = "0";
  await expect(shop.start()).rejects.toThrow("file too large");
  expect(readdirSync(shop.folder)).toEqual([]);
});

test("a folder has one writer", async () => {
  const shop = await runningShop();
  await expect(runningShop("--folder", shop.folder)).rejects.toThrow("another shop server has it open");
  expect((await shop.order()).status).toBe(201);
  appendFileSync(shop.journal, "[]\n");
  expect((await shop.order()).error).toContain("another program has changed");
});

/** The bytes written for an order that is paid and refunded after a restart, and the payments read for it. */
async function costAfter(count: number): Promise<{ written: number; read: number }> {
  const shop = await newShop();
  const order = { usdm: "1000000", paid: true, received: "1000000", refunded: "0" };
  const orders = Object.fromEntries(Array.from({ length: count }, (_, id) => [id, order]));
  writeFileSync(join(shop.folder, "books.json"), JSON.stringify({ orders }));
  for (const id in orders) shop.pay({ id, ...order });
  await shop.start();
  await shop.polled();
  await shop.kill();
  const before = statSync(shop.journal).size;
  shop.merchant.served.payments = 0;
  await shop.start();
  shop.pay(await shop.order("id=new&usdm=1"));
  shop.refund("new", 1n);
  await expect.poll(() => readFileSync(shop.journal, "utf8")).toMatch(/^(?=.*"refunds")(.*"delivered"){2}/s);
  return { written: statSync(shop.journal).size - before, read: shop.merchant.served.payments };
}

test("earlier orders are neither written nor read again", async () => {
  const [few, many] = await Promise.all([costAfter(10), costAfter(1_000)]);
  expect(many.written).toBe(few.written);
  expect(many.read).toBeLessThan(50); // one for each poll
});

test("the benchmark runs, and counts the same bytes for both sizes", () => {
  const table = execFileSync(process.execPath, [pathOf("../../shop/benchmark.mjs"), "4", "40"]);
  expect(`${table}`).toMatch(/ ([1-9]\d+) bytes.*\n.* \1 bytes/);
});
