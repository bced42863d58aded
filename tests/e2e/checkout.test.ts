// Local prices, signed details and minted payments in both clients, with the main network's parameters.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";

import { Secp256k1HdWallet } from "@cosmjs/amino";
import {
  fetchRate,
  gatewayCall,
  localPrice,
  Mars,
  maxIn,
  parseLink,
  quoteGatewayPayment,
  quotePayment,
} from "mars-sdk";
import { Sender } from "mars-sdk/signing";

import { enterStageTwo, feed, mars, marsd, minter, result } from "./mainnet.ts";

const { network } = mars;
const usdc = network.asset("USDC");
const held = async (symbol: string, address = minter.address) => (await mars.balance(address, symbol)).amount;
const signed = (link: string) => parseLink(link) ?? assert.fail(link);

let invoices = 0;
const invoice = async (price: string, id = `${++invoices}`) =>
  (await result<{ link: string }>(`invoice ${price} --merchant 1 --id ${id} --till voter`)).link;

/** Pays an invoice with each client, and returns the USDC that each spent and the USDM that it gained. */
async function payTwice(price: string): Promise<{ spent: bigint; change: bigint }[]> {
  const results = [];
  for (const pay of [
    (link: string) => marsd(`tx payments pay ${link} --with 900000USDC --from minter`),
    async (link: string) => minter.send(await mars.payInvoice(link, { with: "USDC" })),
  ]) {
    const before = { usdc: await held("USDC"), usdm: await held("USDM") };
    await pay(await invoice(price));
    results.push({ spent: before.usdc - (await held("USDC")), change: (await held("USDM")) - before.usdm });
  }
  return results;
}

await marsd("tx payments open Cafe --till voter --from staker");

test("the buyer and the receipt see both amounts, and the shop's own id still finds the payment", async () => {
  const link = await invoice(
    "85,50MXN --rate 17.1 --description Tacos --return-url https://cafe.example/7",
    "tacos",
  );
  const price = { currency: "MXN", amount: "85.50", rate: "17.1" };
  assert.deepEqual((await mars.payInvoice(link)).details, {
    description: "Tacos",
    returnUrl: "https://cafe.example/7",
    price,
  });
  const { stdout, stderr } = await marsd(`tx payments pay ${link} --from minter`);
  for (const shown of [stderr, stdout])
    assert.match(shown, / 5 USDM.*85\.50 MXN at 17\.1 per USDM.*"Tacos".*cafe\.example/s);
  await marsd("tx payments refund 1 tacos 1USDM --from staker");
  assert.match((await marsd("query payments invoice 1 tacos")).stdout, /tacos\._d +5 USDM +1 USDM/);
  await assert.rejects(invoice("85.50MXN --rate 18", "tacos"), { stderr: /duplicate/ });
});

test("a typed rate is shown the other way around", async () => {
  for (const [price, shown] of [
    ["100EUR --rate 1.17", /1 EUR = 0\.85 USDM/],
    ["100EUR --rate 0.85", /1 EUR = 1\.17 USDM/],
    ["5067.30HUF --rate 330", /1 HUF = 0\.0030 USDM/],
  ] as const)
    assert.match((await marsd(`invoice ${price} --merchant 1 --id rate --till voter`)).stderr, shown);
});

test("an id that was paid cannot be issued again, with or without details", async () => {
  const links = [await invoice("5USDM", "twin"), await invoice("5USDM --reference 7", "twin")];
  await marsd(`tx payments pay ${links[0]} --with 6USDM --from minter`);
  await assert.rejects(invoice("85.50MXN --rate 17.1", "twin"), {
    code: 6,
    stderr: /twin has already been paid/,
  });
  await assert.rejects(invoice("5USDM", "tacos"), { code: 6, stderr: /tacos\._d has already been paid/ });
  await assert.rejects(marsd(`tx payments pay ${links[1]} --with 4USDM --from minter`), {
    code: 6,
    stderr: /4 USDM.*5 USDM/,
  });
  await marsd(`tx payments pay ${links[1]} --from minter`);
  assert.match((await marsd("query payments invoice 1 twin")).stderr, /twin\._d was paid too/);
});

test("no client pays a link whose details were removed or swapped, even through the gateway", async () => {
  const link = await invoice("６００ＪＰＹ --rate 150");
  const [bare = ""] = link.split("&d=");
  const [, other] = (await invoice("4USDM --reference other")).split("&d=");
  for (const [wrong, cause] of [
    [bare, /missing from its link/],
    [`${bare}&d=${other}`, /current till/],
    [bare.replace("._d", ""), /bad_signature/],
  ] as const) {
    await assert.rejects(result(`tx payments pay ${wrong} --from minter`), { stderr: cause });
    await assert.rejects(result(`query gateway pay-memo ${wrong} USDC --owner minter`), { stderr: cause });
    await assert.rejects(async () => minter.send(await mars.payInvoice(wrong)), cause);
    await assert.rejects(quoteGatewayPayment(mars, network, signed(wrong), usdc), cause);
  }
  const { pays, action, details } = await quoteGatewayPayment(mars, network, signed(link), usdc);
  assert.deepEqual([pays.amount, details.price?.amount], [4_000_000n, "600"]);
  await minter.send((deadline) => [gatewayCall(network, pays, { action, deadline, owner: minter.address })]);
});

test("a source's rate is used only while it is current, and its API key is never shown", async (t) => {
  let [timestamp, status] = [Math.floor(Date.now() / 1000), 200];
  const server = createServer((_, response) =>
    response.writeHead(status).end(JSON.stringify({ base: "USD", timestamp, rates: { JPY: 150 } })),
  );
  t.after(() => server.close());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/?key=SECRET`;
  const price = async () => localPrice("600", await fetchRate(url, "JPY"));
  const issue = (amount = "600JPY") => invoice(`${amount} --rate-source ${url}`);

  assert.deepEqual((await mars.payInvoice(await issue())).details?.price, await price());
  await assert.rejects(issue("5MXN"), { stderr: /has no rate for MXN/ });
  await assert.rejects(invoice("5MXN"), { code: 2, stderr: /there is no rate for MXN/ });
  timestamp = 1_700_000_000;
  await assert.rejects(issue(), { code: 3, stderr: /150 JPY is dated 2023-11-14/ });
  await assert.rejects(price(), /150 JPY .* dated 2023-11-14/);
  status = 503;
  await assert.rejects(issue(), { stderr: /^(?!.*SECRET).*503/s });
  await assert.rejects(price(), /^(?!.*SECRET).*503/s);
});

test("USDC is minted at par, and never beyond --with", async () => {
  assert.deepEqual(await payTwice("200000USDM"), Array(2).fill({ spent: 200_000_000_000n, change: 0n }));
  await assert.rejects(marsd(`tx payments pay ${await invoice("5USDM")} --with 4USDC --from minter`), {
    code: 6,
    stderr: /costs 5 USDC/,
  });
});

test("the receipt of a payment names the deposit that minted its USDM", async () => {
  const { receipt } = await result<{ receipt: { mint: Record<string, string> } }>(
    `tx payments pay ${await invoice("5USDM")} --with 6USDC --from minter`,
  );
  assert.deepEqual([receipt.mint["asset"], receipt.mint["amount"]], ["native:uusdc", "5000000"]);
});

test("a buyer who needs their USDM for the fee can mint and pay", async () => {
  const wallet = await Secp256k1HdWallet.generate(12, { prefix: "mars" });
  for (const convert of [true, false]) {
    const buyer = await Sender.of(
      new Mars({ ...network.file, mars: { ...network.file.mars, convert } }),
      wallet,
    );
    await marsd(`tx bank send ${buyer.address} 20USDC,1USDM --from minter`);
    await buyer.send(await mars.payInvoice(await invoice("20USDM"), { with: "USDC" }));
    assert.equal(await held("USDC", buyer.address), 0n);
  }
  await marsd("keys add ada");
  await marsd("tx bank send ada 20USDC,20USDM --from minter");
  await marsd(`tx payments pay ${await invoice("20USDM")} --with 20USDC --from ada`);
});

test("a mint at a reported price has a margin, which returns as USDM", async () => {
  await enterStageTwo();
  await feed("USDC=0.9999");
  for (const { spent, change } of await payTwice("100USDM")) {
    assert(spent > 100_500_000n && spent < 100_520_000n, `${spent}`);
    assert.equal(change, (spent * 9_999n) / 10_000n - 100_000_000n);
  }
});

test("a mint that trails a rising price is not paid blindly", async () => {
  await marsd("dev set-balance trader 1BTC");
  await feed("BTC=72000");
  const link = await invoice("1000USDM");
  const pay = `tx payments pay ${link} --with 1BTC --from trader --dry-run`;
  await assert.rejects(marsd(pay), {
    code: 6,
    stderr: /can lose 13\.\d+ %, more than the maximum of 5 %/,
  });
  assert.match((await marsd(`${pay} --max-loss 14`)).stderr, /warning: this mint turns/);

  await marsd("tx oracle pause BTC --from guardian");
  await assert.rejects(marsd(pay), { code: 6, stderr: /BTC is paused/ });
  await assert.rejects(mars.payInvoice(link, { with: "BTC" }), /paused/);
});

test("USDC is swapped when the pool is cheaper, with the whole tolerance", async () => {
  await minter.send(await mars.swap("100000 USDM", "USDC"));
  for (const { spent, change } of await payTwice("100USDM"))
    assert(spent < 100_000_000n && change === 0n, `${spent}`);
  const { way, pays, maxPaid } = await quotePayment(mars, network, signed(await invoice("100USDM")), usdc);
  assert.deepEqual([way, maxPaid.amount], ["swap", maxIn(pays.amount, 50n)]);
});
