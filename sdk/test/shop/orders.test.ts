import { expect, test } from "vitest";
import { arrays } from "../nested.js";

import { runningShop } from "./server.js";

const TACOS = "id=1001&amount=85.5&currency=MXN&rate=17.1&description=3%0Atacos";

test("a repeated id gets the same order: at once, after a restart, and after its payment", async () => {
  const shop = await runningShop();
  const replies = await Promise.all(Array.from({ length: 5 }, () => shop.order(TACOS)));
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 200, 200, 200, 201]);
  await shop.start();
  const again = await shop.order(`amount=85.50&currency=mxn&rate=17.10&${TACOS}`);
  for (const reply of replies) expect({ ...reply, status: 200 }).toEqual(again);
  shop.pay(again);
  await shop.hears("1001._d", "order.paid");
  expect(await shop.order(TACOS)).toEqual({ ...again, paid: true });
  expect(await shop.get("1001")).toMatchObject({ paid: true, description: "3 tacos" });
});

test("an id is refused with other terms, after its expiry, and if another till was paid for it", async () => {
  const shop = await runningShop();
  const twins = await Promise.all(
    ["id=7&usdm=1", "id=7&usdm=1&description=Tea"].map((each) => shop.order(each)),
  );
  expect(twins.map(({ status }) => status).sort()).toEqual([201, 409]);
  shop.merchant.time = (await shop.order(TACOS)).expiry + 1;
  await shop.hears("1001._d", "order.expired");
  shop.pay({ id: "phone._d", usdm: "1000000" });
  for (const [query, reason, cause] of [
    [`amount=86&${TACOS}`, "other_terms", 'amount "85.50", not "86.00"'],
    [`reference=x&${TACOS}`, "other_terms", 'reference "", not "x"'],
    ["id=1001&usdm=5", "other_terms", 'currency "MXN", not ""'],
    [TACOS, "expired", "with a new id"],
    ["id=phone&usdm=1", "taken", "already paid"],
  ] as const)
    expect(await shop.order(query)).toEqual({ status: 409, reason, error: expect.stringContaining(cause) });
  for (const id of ["%231001", "..", "a._d", "a".repeat(46)])
    expect(await shop.order(`usdm=1&id=${id}`)).toEqual({
      status: 400,
      error: expect.stringContaining("A-Z"),
    });
  for (const status of [201, 200]) expect((await shop.order("usdm=1&id=__proto__")).status).toBe(status);
});

test("only a statement for Excel has a byte order mark, and protects its ids", async () => {
  const shop = await runningShop();
  const { url } = shop;
  shop.pay(await shop.order("id=00123&usdm=1"));
  const file = async (query: string) =>
    Buffer.from(await (await fetch(`${url}/statement?period=2000..2099${query}`)).arrayBuffer()).toString();
  expect(await file("")).toMatch(/^time,.*,00123,/s);
  expect(await file("&format=excel")).toBe(`\ufeff${(await file("")).replace("00123", "'00123")}`);
});

test("an order can be JSON or a form, whose numbers count as they were written", async () => {
  const shop = await runningShop();
  const id = "12345678901234567890";
  const order = await shop.order("", `{"id": ${id}, "usdm": 4.5, "reference": "7\\" x 2", "rate": null}`);
  expect(order).toMatchObject({ status: 201, id, usdm: "4500000" });
  expect(await shop.order(`id=${id}`, "usdm=4.50&reference=7%22+x+2")).toEqual({ ...order, status: 200 });
  expect(await shop.order("id=&usdm=", "usdm=1&id=77")).toMatchObject({ status: 201, id: "77" });
  for (const [body, cause] of [
    ['{"amount": 25.500, "currency": "ARS", "rate": 1450}', "Write 25500 if you mean thousands"],
    ['{"usdm": 4,5}', "not valid JSON"],
    ['{"usdm": [4]}', "usdm is a string or a number"],
    [`{"usdm": 4, "note": ${arrays(8_000)}}`, "nested more than 128 levels deep"],
    ['{"total": 4}', '"total" was ignored'],
    ['[{"usdm": 4}]', "neither a JSON object nor"],
    ["x".repeat(100_000), "100000 bytes; the maximum is 16384"],
  ] as const)
    expect(await shop.order("", body)).toEqual({ status: 400, error: expect.stringContaining(cause) });
});

test("what an order ignores is named, but not refused", async () => {
  const shop = await runningShop();
  expect(await shop.order("usdm=1&order_id=77", '{"id": "#77"}')).toMatchObject({
    status: 201,
    warnings: [
      expect.stringContaining('"order_id" was ignored'),
      expect.stringContaining("body was ignored"),
    ],
  });
  await shop.logs('"order_id" was ignored');
  expect(await shop.order()).not.toHaveProperty("warnings");
});

test("DELETE does not pretend to cancel an order", async () => {
  const shop = await runningShop();
  const url = `${shop.url}/orders/${(await shop.order()).id}`;
  const response = await fetch(url, { method: "DELETE" });
  expect([response.status, await response.text()]).toEqual([
    405,
    expect.stringContaining("until it expires"),
  ]);
  expect((await fetch(url, { method: "POST" })).status).toBe(200);
});
