import { expect, test } from "vitest";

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
