import { once } from "node:events";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { arrays } from "../nested.js";

import { runningShop } from "./server.js";

const TACOS = "id=1001&amount=85.5&currency=MXN&rate=17.1&description=3%0Atacos";

test("a repeated id gets the same order: at once, after a restart, and after its payment", async () => {
  const shop = await runningShop();
  const replies = await Promise.all(Array.from({ length: 5 }, () => shop.order(TACOS)));
  expect(replies.map(({ status }) => status).sort()).toEqual([200, 200, 200, 200, 201]);
  await shop.start();
  const again = await shop.order("id=1001&amount=85.50&currency=mxn&rate=17.10&description=3+tacos");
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
    [TACOS.replace("85.5", "86"), "other_terms", 'amount "85.50", not "86.00"'],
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
    ['{"usdm": [4]}', '"usdm" is neither a string nor a number'],
    [`{"usdm": 4, "note": ${arrays(8_000)}}`, "nested more than 128 levels deep"],
    ['{"total": 4}', '"total" is unknown'],
    ['[{"usdm": 4}]', "neither a JSON object nor"],
    ["x".repeat(100_000), "100000 bytes; the maximum is 16384"],
  ] as const)
    expect(await shop.order("", body)).toEqual({ status: 400, error: expect.stringContaining(cause) });
});

test("an id counts wherever it is, whatever the content type says", async () => {
  const shop = await runningShop();
  const order = await shop.order("usdm=1&id=77");
  for (const type of ["application/json", "application/x-www-form-urlencoded", "text/plain"]) {
    for (const body of ['{"id": 77}', '\ufeff{ "\\u0069d" : "77" ,\n"usdm":1, "id": null }', "id=77&id=77"]) {
      const headers = { "content-type": type, "idempotency-key": "x" };
      const response = await fetch(`${shop.url}/orders?usdm=1`, { method: "POST", headers, body });
      expect({ ...(await response.json()), status: response.status }).toEqual({ ...order, status: 200 });
    }
  }
});

test("every request refuses what it would ignore, and books nothing", async () => {
  const shop = await runningShop();
  await shop.order("usdm=1&id=77");
  const journal = readFileSync(shop.journal, "utf8");
  const cases: [line: string, body: string | Buffer, cause: string, headers?: Record<string, string>][] = [
    ["POST /orders?usdm=1&order_id=7", "", '"order_id" is unknown; this request takes usdm, amount'],
    ["POST /orders?usdm=1&ID=", "", '"ID" is unknown'],
    ["POST /orders?usdm=1&id[]=7", "", '"id[]" is unknown'],
    ["POST /orders?usdm=1&__proto__=7", "", '"__proto__" is unknown'],
    ["POST /orders?usdm=1", '{"orderId": null}', '"orderId" is unknown'],
    ["POST /orders?usdm=1", '{"order": {"id": "7"}}', '"order" is neither a string nor a number'],
    ["POST /orders?usdm=1", '{"id": true, "id": "7"}', '"id" is neither a string nor a number'],
    ["POST /orders?usdm=1&id=7&id=8", "", '"id" is both "7" and "8"'],
    ["POST /orders?usdm=1", "usdm=2", '"usdm" is both "1" and "2"'],
    ["POST /orders", "usdm=1&id=7&id=&id=8", '"id" is both "7" and "8"'],
    ["POST /orders", '{"usdm": 1, "id": "7\\"", "id": 8}', '"id" is both "7\\"" and "8"'],
    ["POST /orders?usdm=1&id=", "", '"id" is empty'],
    ["POST /orders?usdm=1&reference=#4&id=7", "", "write it as %23"],
    ["POST /orders?usdm=1", '--x\r\nContent-Disposition: form-data; name="id"', "neither a JSON object nor"],
    ["POST /orders?usdm=1", gzipSync("id=7"), "not text in UTF-8"],
    ["POST /orders?usdm=1", "", "Idempotency-Key does not identify", { "Idempotency-Key": "7" }],
    ["POST /orders?usdm=1", "", "X-Idempotency-Key does not identify", { "X-Idempotency-Key": "7" }],
    ["POST /orders?usdm=1", '{"id": null}', '"id" is empty'],
    ["GET /orders/77?usdm=2", "", '"usdm" is unknown; this request takes none'],
    ["POST /orders/77", '{"usdm": 2}', '"usdm" is unknown'],
    ["GET /statement?period=2026&period=2027", "", '"period" is both "2026" and "2027"'],
    ["GET /statement?period=2026", '{"timezone": "Asia/Tokyo"}', '"timezone" is unknown'],
  ];
  for (const [line, body, cause, extra] of cases) {
    const [method, path] = line.split(" ");
    const headers = { "content-length": Buffer.byteLength(body), ...extra };
    const [response] = await once(request(shop.url, { method, path, headers }).end(body), "response");
    expect([response.statusCode, await json(response)], line).toEqual([
      400,
      { error: expect.stringContaining(cause) },
    ]);
  }
  expect(readFileSync(shop.journal, "utf8")).toBe(journal);
  const misplaced = await fetch(`${shop.url}/orders?id=77`);
  expect(await misplaced.text()).toContain("GET /orders is not POST /orders");
  const slash = await fetch(`${shop.url}/orders/?usdm=4.5`, { method: "POST" });
  expect([slash.status, await slash.text()]).toEqual([404, expect.stringContaining("is not POST /orders,")]);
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
