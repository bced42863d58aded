// Fixed income, membership and payments, used together: an account borrows against BTC, wears a pass, and pays in a
// shop that runs the shop server.

import assert from "node:assert/strict";
import { after, describe, test } from "node:test";

import * as chain from "./chain.ts";
import { exit, failure, marsd, output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { type Order, ShopServer } from "./shop-server.ts";
import { createDrop } from "./stage.ts";

const trader = chain.address("trader");
const usdm = (holder: string) => chain.tokens(holder, protocol.usdm);

/** Sends the same message 100 times, which fills a page of a query. */
async function fillPage(contractAddress: string, msg: object): Promise<void> {
  const client = await chain.connect("minter");
  await client.executeMultiple(chain.address("minter"), Array(100).fill({ contractAddress, msg }), 1.3);
  client.disconnect();
}

describe("fixed income", () => {
  let date: string;

  test("marsd: a provider opens a date, and others borrow and lend until then", async () => {
    const { can_open } = await result<{ can_open: number[] }>("query", "notes", "dates");
    date = String(can_open.at(-1));
    await output("tx", "swap", "buy", "6000USDM", "USDC", "--from", "minter");
    await output("tx", "notes", "provide", date, "5000USDM", "--from", "minter");

    const tooEarly = await marsd(["tx", "notes", "lend", date, "500USDM", "--from", "minter"]);
    assert.match(tooEarly.stderr, /marsd tx notes provide \d{4}-\d\d-\d\d 500USDM/);

    const before = await usdm(trader);
    await output("tx", "notes", "borrow", date, "1000USDM", "--collateral", "0.05BTC", "--from", "trader");
    const borrowed = (await usdm(trader)) - before;
    assert(borrowed >= 999_000_000n && borrowed <= 1_001_000_000n, String(borrowed));

    await output("tx", "notes", "lend", date, "500USDM", "--from", "minter");
    const { notes } = await result<{ notes: string }>("query", "notes", "account", date, "minter");
    assert(BigInt(notes) > 500_000_000n, `${notes} notes pay more than they cost`);
  });

  test("marsd: a loan that is covered cannot be liquidated", async () => {
    const { status, code } = await refused(
      "tx",
      "notes",
      "liquidate",
      date,
      "BTC",
      "500USDM",
      "--borrower",
      "trader",
      "--from",
      "minter",
    );
    assert.deepEqual([status, code], [exit.rejected, "healthy"]);
  });

  test("marsd: trades in notes have a limit on their price impact", async () => {
    for (const trade of [
      ["borrow", date, "3000USDM", "--collateral", "0.2BTC"],
      ["lend", date, "400USDM"],
      ["repay", date, "BTC"],
    ]) {
      assert.match(
        (await failure("tx", "notes", ...trade, "--max-impact", "0.02", "--from", "trader")).message,
        /price impact/,
      );
    }
  });

  test("marsd: repaying early returns the collateral and the rest of the interest", async () => {
    const before = await chain.coins(trader, "sats");
    await output("tx", "swap", "buy", "100USDM", "USDC", "--from", "trader");
    // The margin for slippage may exceed the balance.
    await output("tx", "notes", "repay", date, "BTC", "--take", "--slippage", "20", "--from", "trader");
    assert.equal(await chain.coins(trader, "sats"), before + 5_000_000n);
  });
});

describe("membership", () => {
  test("marsd: what is worn boosts a stake and cannot be transferred", async () => {
    await createDrop();
    const { drops } = await result<{ drops: { drop: number }[] }>("query", "membership", "drops");
    await output("tx", "membership", "mint", String(drops.at(-1)?.drop), "--from", "trader");
    const { tokens } = await result<{ tokens: string[] }>("query", "membership", "tokens", "trader");
    const token = tokens.at(-1) ?? "";
    await output("tx", "membership", "wear", token, "--from", "trader");
    assert.equal((await result<{ boost: number }>("query", "staking", "staker", "trader")).boost, 1_000);
    assert.equal(
      (await refused("tx", "membership", "transfer", token, "minter", "--from", "trader")).code,
      "worn",
    );
    await output("tx", "membership", "take-off", token, "--from", "trader");
    await output("tx", "membership", "transfer", token, "minter", "--from", "trader");
  });

  test("marsd: lists and counts more tokens than one query returns", async () => {
    await fillPage(protocol.membership, { mint: { drop: 1 } });
    assert.equal(
      (await result<{ tokens: string[] }>("query", "membership", "tokens", "minter")).tokens.length,
      101,
    );
    const {
      invariants: [counted],
    } = await result<protocol.Invariants>("query", "membership", "invariants");
    assert.deepEqual(counted, {
      name: "tokens_of_drop_1_are_counted",
      left: "101",
      relation: "=",
      right: "101",
      holds: true,
    });
  });
});

describe("payments", () => {
  const shop = new ShopServer();
  after(() => shop.kill());
  const isPaid = (order: Order) =>
    chain.eventually(`order ${order.id} to be paid`, async () => (await shop.booked(order)).paid);

  test("a shop is paid in USDM for BTC, and knows it after a restart", async () => {
    await shop.register("--till", "staker");
    const { merchant } = shop;

    await shop.start();
    const [coffee, cake] = [await shop.order({ usdm: "4.5" }), await shop.order({ usdm: "12" })];
    const [before, sats] = [await usdm(chain.address("minter")), await chain.coins(trader, "sats")];
    await output("tx", "payments", "pay", coffee.link, "--with", "0.001BTC", "--from", "trader");
    assert.equal(await usdm(chain.address("minter")), before + 4_500_000n);
    const spent = sats - (await chain.coins(trader, "sats"));
    assert(spent > 7_000n && spent < 8_000n, `${spent} sats for $4.50`);
    await isPaid(coffee);

    await shop.kill();
    await output("tx", "payments", "pay", cake.link, "--with", "0.001BTC", "--from", "trader");
    await shop.start();
    await isPaid(cake);

    const refunded = await usdm(trader);
    await output("tx", "payments", "refund", merchant, coffee.id, "4.5USDM", "--from", "minter");
    assert.equal(await usdm(trader), refunded + 4_500_000n);
    await chain.eventually(
      "the shop to book the refund",
      async () => (await shop.booked(coffee)).refunded === "4500000",
    );

    // The merchant's other till signs the id of an order for a cent.
    const dinner = await shop.order({ usdm: "5000" });
    const cheap = await output(
      "invoice",
      "0.01USDM",
      "--merchant",
      merchant,
      "--id",
      dinner.id,
      "--till",
      "staker",
      "--quiet",
    );
    await output("tx", "payments", "pay", cheap.trim(), "--with", "0.001BTC", "--from", "trader");
    await chain.eventually(
      "the shop to see the cent",
      async () => (await shop.booked(dinner)).received === "10000",
    );
    assert.equal((await shop.booked(dinner)).paid, false);
    assert.equal(
      (await refused("tx", "payments", "pay", coffee.link, "--with", "0.001BTC", "--from", "trader")).code,
      "duplicate",
    );

    // The till hears of an invoice that nobody could pay.
    const unpayable = async (number: string, id: string, key: string, expires = "15m") =>
      (
        await refused(
          "invoice",
          "5USDM",
          "--merchant",
          number,
          "--id",
          id,
          "--till",
          key,
          "--expires",
          expires,
        )
      ).code;
    assert.equal(await unpayable("9999", "new", "staker"), "not_found");
    assert.equal(await unpayable(merchant, "new", "trader"), "bad_signature");
    assert.equal(await unpayable(merchant, coffee.id, "staker"), "duplicate");
    assert.equal(await unpayable(merchant, "new", "staker", "2020-01-01T00:00Z"), "deadline_passed");
  });

  test("marsd: lists and checks more merchants than one query returns", async () => {
    type Merchants = { merchants: { details: { keys: string[] } }[] };
    const { merchants } = await result<Merchants>("query", "payments", "merchants");
    const [first] = merchants;
    const total = merchants.length + 100;
    await fillPage(chain.contracts.payments.address, {
      open_merchant: { name: "Kiosk", keys: first?.details.keys },
    });
    assert.equal((await result<Merchants>("query", "payments", "merchants")).merchants.length, total);
    const { invariants } = await result<protocol.Invariants>("query", "payments", "invariants");
    assert.deepEqual(
      [invariants.length, invariants.at(-1)?.name],
      [total, `refunds_of_merchant_${total}_were_paid`],
    );
  });
});
