// What a phone's wallet shows of its money: the history, past recipients, incoming payments and the local currency.

import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { press, sees, sign, type } from "../act";
import { stagedHome } from "../home";

const { stage, marsd, give, source, openReceive, publishRate } = stagedHome();

test("recipients come from the chain, and their names belong to one account", async () => {
  const friend = await stage().chain.addressOf("guardian");
  await give(friend, "1USDM");
  await marsd(`tx bank send ${friend} 1USDC --from trader --yes`);
  const page = await stage().open(`/send?to=${friend}`);
  await type(page, "Name (only on this device)", "<b>Ana");
  await press(page, "Clear");
  await sees(page, "<b>Ana");
  await page.evaluate(
    'window.script = { account: "trader" }; dispatchEvent(new Event("keplr_keystorechange"))',
  );
  await page.getByRole("button", { name: /^trader/ }).waitFor();
  await sees(page, friend.slice(-8));
  expect(await page.locator(".recipients").innerText()).not.toContain("Ana");
});

test("no source is asked before a currency is chosen, and a missing or old rate gives no figure", async () => {
  const asked: string[] = [];
  const prepare = async (page: Page) => void page.on("request", (request) => asked.push(request.url()));
  const page = await stage().open("/", { width: 360, prepare });
  await publishRate(page, 0);
  await press(page, "Show in my currency");
  expect(asked).not.toContain(source());
  const currency = page.getByLabel("Currency", { exact: true });
  await currency.selectOption("JPY");
  await sees(page, "No current rate for JPY");
  await currency.selectOption("MXN");
  await sees(page, "≈");
  await publishRate(page, 8);
  await page.reload();
  await sees(page, "No current rate for MXN");
  expect(await page.locator("main").innerText()).not.toContain("≈");
});

test("a request that appears during an outage reports what arrived meanwhile", async () => {
  const { page, address } = await openReceive();
  await page.route("**", (route) =>
    route.request().method() === "POST"
      ? route.fulfill({ body: "<html>Sign in to this Wi-Fi" })
      : route.fallback(),
  );
  await type(page, "Amount in USDM (optional)", "5");
  await sees(page, "The app cannot watch for payments now.");
  await give(address, "5USDM");
  await page.unroute("**");
  await sees(page, "You received 5 USDM, but it may not be for this request.");
});

test("a buyer sees what they spent and a shop's owner their income, despite transfers of nothing", async () => {
  await marsd("keys add bakery");
  await marsd("tx payments open Bakery --till bakery --from staker --yes");
  const invoice = await marsd("invoice 4.5USDM --merchant 1 --id bun --till bakery --quiet");
  const buyer = await stage().open("/pay", { wallet: { account: "trader" }, width: 360 });
  await type(buyer, "Payment link", invoice);
  await press(buyer, "Open");
  await sign(buyer, "Pay 4.50 USDM");
  await buyer.getByRole("link", { name: "Close" }).click();
  await sees(buyer, /Bakery.*−4\.50 USDC/);

  const transfer = { recipient: await stage().chain.addressOf("staker"), amount: "0" };
  for (let sent = 0; sent < 5; sent++)
    await marsd(`tx wasm execute usdm ${JSON.stringify({ transfer })} --from minter --yes`);
  const owner = await stage().open("/", { wallet: { account: "staker" }, width: 360 });
  await sees(owner, /Bakery.*Invoice bun.*\+4\.50 USDM/);
  await owner.getByRole("link", { name: /Invoice bun/ }).click();
  await sees(owner, /paid 4\.5 USDM to shop 1.*Invoicebun/);

  await marsd("tx payments refund 1 bun 2USDM --from staker --yes");
  await marsd(
    `tx trade 6USDC USDM --recipient ${await stage().chain.addressOf("trader")} --from minter --yes`,
  );
  await buyer.reload();
  await sees(buyer, /minted 6 USDM for 6 USDC.*\+6\.00 USDM/);
  await sees(buyer, /Refund from .*\(shop 1\).*\+2\.00 USDM/);
});

test("the history lists what somebody took under an allowance", async () => {
  const [owner, spender] = await Promise.all(["minter", "trader"].map((key) => stage().chain.addressOf(key)));
  const amount = "7000000";
  await marsd("tx token from-coins 7USDM --from minter --yes");
  for (const [key, message] of [
    ["minter", { increase_allowance: { spender, amount } }],
    ["trader", { transfer_from: { owner, recipient: spender, amount } }],
  ] as const)
    await marsd(`tx wasm execute usdm ${JSON.stringify(message)} --from ${key} --yes`);
  const page = await stage().open("/", { wallet: { account: "minter" }, width: 360 });
  await sees(page, /To ….*−7\.00 USDM/);
});
