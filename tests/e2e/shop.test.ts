// A web shop that runs the shop server: its notifications, and two months of its books.

import assert from "node:assert/strict";
import { createHmac } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { type TestContext, test } from "node:test";

import { invoiceDetails, parseLink, readStatement, type Statement, statementFile } from "mars-sdk";

import * as chain from "./chain.ts";
import { moveTo } from "./clock.ts";
import { listen } from "./loopback.ts";
import { exit, failure, marsd, output } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { type Order, ShopServer } from "./shop-server.ts";
import { withUsdm } from "./stage.ts";

const pay = ({ link }: Pick<Order, "link">) => output("tx", "payments", "pay", link, "--from", "trader");
const refund = (shop: ShopServer, { id }: Order, amount: string) =>
  output("tx", "payments", "refund", shop.merchant, id, amount, "--from", "minter");

async function newShop(t: TestContext): Promise<ShopServer> {
  const shop = new ShopServer();
  t.after(() => shop.kill());
  await withUsdm("trader", 100_000_000n);
  await shop.register("--till", "staker");
  return shop;
}

/** A webhook that checks signatures without the library. `faults` has its response for some orders. */
async function webhook(t: TestContext, shop: ShopServer) {
  const key = Buffer.from(
    readFileSync(join(shop.folder, "webhook-secret"), "utf8").replace("whsec_", ""),
    "base64",
  );
  const faults = new Map<string, number | "hang">();
  const calls: { message: unknown; accepted: boolean; event: Record<string, unknown> }[] = [];
  const server = createServer(async (request, response) => {
    if (request.url === "/login") return void response.end();
    if (request.url === "/hook") return void response.writeHead(308, { location: "/hook/" }).end();
    const body = await text(request);
    const {
      "webhook-id": message,
      "webhook-timestamp": time,
      "webhook-signature": signature,
    } = request.headers;
    assert.equal(
      signature,
      `v1,${createHmac("sha256", key).update(`${message}.${time}.${body}`).digest("base64")}`,
    );
    assert(Math.abs(Number(time) - Date.now() / 1000) < 300, `signed at ${time}`);
    const event = JSON.parse(body);
    const status = faults.get(event.id) ?? 204;
    calls.push({ message, accepted: status === 204, event });
    if (status !== "hang") response.writeHead(status, { location: "/login" }).end();
  });
  const { url, close } = await listen(server);
  t.after(close);
  const about = ({ id }: Pick<Order, "id">) => calls.filter(({ event }) => event["id"] === id);

  /** Waits until exactly these events were accepted for an order, and returns them. */
  async function hears(order: Pick<Order, "id">, ...types: string[]) {
    const events = () => [
      ...new Map(
        about(order)
          .filter((call) => call.accepted)
          .map((call) => [call.message, call.event]),
      ).values(),
    ];
    await chain.eventually(types.join(), async () => events().length >= types.length);
    assert.deepEqual(
      events().map(({ type }) => type),
      types,
    );
    return events();
  }
  return { flags: ["--webhook", `${url}/hook`], faults, about, hears };
}

test("installed from its tarball, the server takes an order and announces its payment", async (t) => {
  const project = mkdtempSync(join(tmpdir(), "web-shop-"));
  t.after(() => rmSync(project, { recursive: true }));
  const shop = await newShop(t);
  await shop.install(project);
  const hook = await webhook(t, shop);
  await shop.start(...hook.flags);
  const order = await shop.order({ amount: "85.500", currency: "MXN", rate: "17.1" });
  await pay(order);
  const [event] = await hook.hears(order, "order.paid");
  assert.equal(event?.["received"], "5000000");
});

test("of two open orders with one id and amount, a payment settles only its own", async (t) => {
  const [first, second] = [new ShopServer(), new ShopServer()];
  t.after(() => Promise.all([first.kill(), second.kill()]));
  await withUsdm("trader", 100_000_000n);
  await first.register("--till", await second.till());
  second.merchant = first.merchant;
  const [firstHook, secondHook] = [await webhook(t, first), await webhook(t, second)];
  await Promise.all([first.start(...firstHook.flags), second.start(...secondHook.flags)]);
  const terms = { id: "1001", usdm: "4" };
  const [unpaid, paid] = await Promise.all([first.order(terms), second.order(terms)]);
  await pay(paid);
  await secondHook.hears(paid, "order.paid");
  const { stderr } = await marsd(["tx", "payments", "pay", unpaid.link, "--from", "trader"]);
  assert.match(stderr, /another invoice with the id 1001 was paid instead/);
  await moveTo(unpaid.expiry + 1);
  await firstHook.hears(unpaid, "order.expired");
  assert.equal((await first.booked(unpaid)).taken, true);

  const query = ["query", "payments", "invoice"];
  const check = async ({ link }: Order) => (await marsd([...query, first.merchant, link])).status;
  assert.deepEqual([await check(unpaid), await check(paid)], [exit.notFound, exit.success]);
  assert.match((await failure(...query, "9999", paid.link)).message, /is for merchant \d+, not 9999/);
});

test("failing notifications hold up no other order, and survive a crash", async (t) => {
  const shop = await newShop(t);
  const hook = await webhook(t, shop);
  await shop.start(...hook.flags);
  const failing: Order[] = [];
  for (const fault of ["hang", 404, 302] as const) {
    const order = await shop.order({ usdm: "2" });
    hook.faults.set(order.id, fault);
    await pay(order);
    await refund(shop, order, "1USDM");
    failing.push(order);
  }
  const next = await shop.order({ usdm: "3" });
  await pay(next);
  await hook.hears(next, "order.paid");
  const refused = failing.slice(1);
  await chain.eventually("retries", async () => refused.every((order) => hook.about(order).length > 1));

  await shop.kill();
  hook.faults.clear();
  await shop.start(...hook.flags);
  for (const order of failing) {
    await hook.hears(order, "order.paid", "order.refunded");
    assert.equal(new Set(hook.about(order).map(({ message }) => message)).size, 2, "a retry keeps its id");
  }
  await refund(shop, next, "1USDM");
  await hook.hears(next, "order.paid", "order.refunded");
  await refund(shop, next, "2USDM");
  const events = await hook.hears(next, "order.paid", "order.refunded", "order.refunded");
  assert.deepEqual(
    events.map(({ refunded }) => refunded),
    ["0", "1000000", "3000000"],
  );
  assert.equal(hook.about(next).length, 3);
});

test("of the orders whose time ran out while the server was down, only the unpaid one expires", async (t) => {
  const shop = await newShop(t);
  const hook = await webhook(t, shop);
  await shop.start(...hook.flags);
  const [paid, forged, unpaid] = [
    await shop.order({ usdm: "1" }),
    await shop.order({ usdm: "2" }),
    await shop.order({ usdm: "3" }),
  ];
  await shop.kill();
  await pay(paid);
  await pay({
    link: await output(
      "invoice",
      "0.01USDM",
      "--merchant",
      shop.merchant,
      "--id",
      forged.id,
      "--till",
      "staker",
      "--quiet",
    ),
  });
  await moveTo(unpaid.expiry + 1);
  await shop.start(...hook.flags);
  await hook.hears(unpaid, "order.expired");
  await hook.hears(paid, "order.paid");
  await hook.hears(forged, "order.wrong_amount");
  assert.deepEqual(
    [(await shop.booked(paid)).expired, (await shop.booked(unpaid)).expired],
    [undefined, true],
  );
});

test("the books, requests and payloads of 0.17.0 keep working", async (t) => {
  const shop = await newShop(t);
  const hook = await webhook(t, shop);
  const untold = {
    usdm: "5000000",
    reference: "table-4",
    paid: true,
    payer: "mars1payer",
    received: "5000000",
    refunded: "0",
  };
  const books = {
    orders: { untold, open: { usdm: "2000000", paid: false } },
    untold: ["untold"],
    payouts: {},
  };
  writeFileSync(join(shop.folder, "books.json"), JSON.stringify(books));
  await shop.start(...hook.flags);
  const [event] = await hook.hears({ id: "untold" }, "order.paid");
  assert.deepEqual(event, { ...event, ...untold });
  await pay({
    link: await output(
      "invoice",
      "2USDM",
      "--merchant",
      shop.merchant,
      "--id",
      "open",
      "--till",
      "staker",
      "--quiet",
    ),
  });
  await hook.hears({ id: "open" }, "order.paid");
  const { link } = await shop.order({ usdm: "1", reference: "private tax data\n".repeat(20) });
  assert.match(link, /&s=[\w-]{86}$/);
});

test("an order with the shop's own id is paid once, even if the books are lost", async (t) => {
  const shop = await newShop(t);
  await assert.rejects(
    shop.start("--merchant", "9999"),
    /--merchant 9999 cannot take orders: .*merchant.*9999/,
  );
  await shop.start();
  const order = await shop.order({ id: "1001", usdm: "2", description: "Tea\nand cake" });
  await pay(order);
  await shop.kill();
  rmSync(join(shop.folder, "journal.jsonl"));
  await shop.start();
  await assert.rejects(shop.order({ id: "1001", usdm: "2" }), /1001 was already paid/);
});

test("a request that cannot be served says why", async (t) => {
  const shop = await newShop(t);
  await shop.start();
  for (const [request, reason] of [
    ["orders?usdm=0.001", /at least 0.01/],
    ["orders?amount=85&currency=MXN", /no rate for MXN/],
    ["orders?usdm=5&amount=85&currency=MXN&rate=17", /either usdm, or amount/],
    ["orders?usdm=5&return_url=javascript:1", /must start with https/],
    ["statement?period=January", /is not a period/],
    [
      "statement?period=2026&timezone=Asia/Tokyo",
      /timezone.* is unknown; this request takes period, time_zone/,
    ],
  ] as const) {
    const response = await fetch(`${shop.url}/${request}`, {
      method: request.startsWith("orders") ? "POST" : "GET",
    });
    assert.match(await response.text(), reason);
    assert.equal(response.status, 400);
  }
  const { message } = await failure("query", "payments", "statement", "9999", "--period", "2026");
  assert.match(message, /merchant.*9999/);
});

test("a refund in the next month leaves the first month's files unchanged, and the totals match the balance", async (t) => {
  const shop = await newShop(t);
  const rates = { base: "USD", timestamp: Math.floor(Date.now() / 1000), rates: { JPY: 150 } };
  const source = await listen(createServer((_, response) => response.end(JSON.stringify(rates))));
  t.after(source.close);
  await shop.start("--rate-source", source.url);

  const timeZone = "Asia/Tokyo";
  const year = new Date((await chain.now()) * 1000).getUTCFullYear() + 1;
  const goTo = (time: string) => moveTo(Date.parse(`${year}-${time}+09:00`) / 1000);
  const balance = () => chain.tokens(chain.address("minter"), protocol.usdm);

  /** A month's files from marsd, which must equal the package's, and the server's CSV. */
  async function exported(month: string) {
    const period = `${year}-${month}`;
    const command = [
      "query",
      "payments",
      "statement",
      shop.merchant,
      "--period",
      period,
      "--time-zone",
      timeZone,
    ];
    const [csv, json] = [await marsd([...command, "--quiet"]), await output(...command, "--output", "json")];
    assert.equal(csv.status, exit.success, csv.stderr);
    const statement: Statement = await readStatement(chain.mars, {
      merchant: Number(shop.merchant),
      period,
      timeZone,
    });
    assert.deepEqual(
      [csv.stdout, json],
      [statementFile(statement, "csv").text, statementFile(statement, "json").text],
    );
    const served = await (await fetch(`${shop.url}/statement?period=${period}&time_zone=${timeZone}`)).text();
    return { ...statement, csv: csv.stdout, warning: csv.stderr, json, served };
  }

  await goTo("01-31T23:00");
  const before = await balance();
  const [description, returnUrl] = ["3 tacos al pastor", "https://shop.example/thanks"];
  const price = { currency: "MXN", amount: "85.50", rate: "17.1" };
  const tacos = await shop.order({ ...price, reference: "=A1", description, return_url: returnUrl });
  const shown = await invoiceDetails(
    chain.mars,
    chain.mars.network,
    parseLink(tacos.link) ?? assert.fail(tacos.link),
  );
  assert.deepEqual(shown, { description, reference: "=A1", returnUrl, price });
  await pay(tacos);
  await pay(await shop.order({ amount: "600", currency: "JPY", reference: "注文-7" }));
  const early = await exported("01");
  assert.equal(early.status, "open");
  assert.match(early.warning, /the period is not over/);

  // It is still January in UTC.
  await goTo("02-01T00:00");
  const january = await exported("01");
  assert.deepEqual([january.status, january.warning, january.totals.net], ["closed", "", "9000000"]);
  assert.match(january.served, /,5,0,5,0,.*,'=A1,MXN,85.50,17.1\n.*,4,0,4,0,.*,注文-7,JPY,600,150\n$/);
  await refund(shop, tacos, "2USDM");
  await pay(await shop.order({ usdm: "0.75" }));

  await goTo("03-01T00:00");
  const february = await exported("02");
  assert.deepEqual(await exported("01"), january);
  assert.deepEqual([february.status, february.totals.net], ["closed", "-1250000"]);
  assert.match(february.served, /-02-01 00:.*,refund,1,.*,0,0,0,2,.*,'=A1,MXN,,17.1\n/);
  assert.equal((await balance()) - before, BigInt(january.totals.net) + BigInt(february.totals.net));
});
