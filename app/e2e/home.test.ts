// A phone's first page, Receive and the recipients of Send. If SCREENSHOTS names a folder, the screens are saved there.

import type { Page } from "playwright-core";
import { beforeEach, expect, test } from "vitest";
import { press, sees, sign, type } from "./act";
import { scan } from "./camera";
import { speaker } from "./languages";
import { inspectScreen, LOCALES } from "./screen";
import { staged } from "./stage";

const stage = staged();
const marsd = async (line: string) => (await stage().chain.marsd(...line.split(" "))).trim();
const give = (address: string, amount: string) =>
  marsd(`tx bank send ${address} ${amount} --from minter --yes`);
const source = () => `${stage().url}/rates.json`;

beforeEach(async () => {
  const file = await stage().chain.network();
  await stage().chain.writeNetwork({
    ...file,
    mars: { ...file.mars, convert: true, rate_sources: [source()] },
  });
  await marsd("tx treasury mint 500USDC --from minter --yes");
});

/** Opens an empty wallet with its dialog Receive. */
async function openReceive(locale = "en-US"): Promise<{ page: Page; address: string }> {
  const page = await stage().open("/", { wallet: { account: "newcomer" }, width: 360, locale });
  await page.getByRole("heading", { name: "0.00" }).waitFor();
  await watching(page, () => press(page, speaker(locale)("Receive")));
  return { page, address: await page.getByRole("dialog").locator(".address").innerText() };
}

/** Shows a request, and waits until it looks for payments. */
const watching = (page: Page, show: () => Promise<void>) =>
  Promise.all([
    page.waitForRequest((sent) => /wasm\.to='\w+' AND tx\.height/.test(sent.postData() ?? "")),
    show(),
  ]);

const publishRate = (page: Page, daysOld: number) =>
  page.route(source(), (route) =>
    route.fulfill({
      json: { base: "USD", timestamp: Math.floor(Date.now() / 1000) - daysOld * 86_400, rates: { MXN: 18 } },
    }),
  );

test.each(LOCALES)("a wallet receives, pays a shop, and sends to a friend again: %s", async (locale) => {
  const say = speaker(locale);
  const { page, address } = await openReceive(locale);
  const inspect = (name: string) => inspectScreen(page, `${locale}-${name}`);
  await watching(page, () => type(page, say("Amount in USDM (optional)"), "95"));
  await give(address, "90USDM");
  await sees(page, say("Request for {amount}", { amount: "5.00 USDM" }));
  await inspect("part");
  await give(address, "5USDM");
  await sees(page, say("You received {amount}.", { amount: "95.00 USDM" }));
  expect(await page.locator(".qr").count()).toBe(0);
  await inspect("received");
  await press(page, say("Close"));
  await sees(page, "+5.00 USDM");
  // The balance and the history are separate queries, so either can arrive first.
  await page.getByRole("heading", { name: "95.00" }).waitFor();
  expect((await page.locator("main").innerText()).match(/95/g)).toHaveLength(1);

  const till = `till-${locale.slice(0, 2)}`;
  await marsd(`keys add ${till}`);
  await marsd(`tx payments open Café --till ${till} --from staker --yes`);
  const invoice = await marsd(`invoice 81MXN --rate 18 --merchant 1 --id coffee --till ${till} --quiet`);
  await page
    .getByRole("navigation")
    .getByRole("link", { name: say("Pay") })
    .click();
  await type(page, say("Payment link"), invoice);
  await inspect("pay");
  await press(page, say("Open"));
  await press(page, say("Pay {amount}", { amount: "4.50 USDM" }));
  await press(page, say("Confirm"));
  await page.getByRole("link", { name: say("Close") }).click();

  const friend = await stage().chain.addressOf("guardian");
  await page.getByRole("link", { name: say("Send"), exact: true }).click();
  await type(page, say("You send"), "10");
  await page.locator("#recipient").fill(friend);
  await page.getByRole("button", { name: "10 USDM" }).click();
  await press(page, say("Confirm"));
  await type(page, say("Name (only on this device)"), "Ana");
  await inspect("sent");
  await page.goto(`${stage().url}/send`);
  await sees(page, "Ana");
  // Neither the payer nor the shop.
  expect(await page.locator(".recipients li").count()).toBe(1);
  await inspect("send");
  await press(page, /^Ana/);
  expect(await page.locator("#recipient").inputValue()).toBe(friend);

  await publishRate(page, 0);
  await page.goto(stage().url);
  await press(page, say("Show in my currency"));
  await page.getByLabel(say("Currency"), { exact: true }).selectOption("MXN");
  await press(page, say("Close"));
  await sees(page, /^≈ 1,448\.\d\d MXN$/);
  await sees(page, /Ana.*−10\.00 USDM/);
  await sees(page, /Café.* ?1.*−4\.50 USDM81\.00 MXN/);
  await inspect("home");
});

test("an earlier payment, dust, another asset and the account's own mint pay no request", async () => {
  const { page, address } = await openReceive();
  await give(address, "20USDM");
  await sees(page, "You received 20 USDM.");
  await watching(page, () => type(page, "Amount in USDM (optional)", "20"));
  await give(address, "20USDC");
  await sees(page, "You got 20 USDC, but this request is for USDM.");
  const mint = await stage().open("/mint?pay=20USDC", { wallet: { account: "newcomer" } });
  await sign(mint, "Mint 20 USDM");
  await sees(mint, "You minted");
  await give(address, "0.000001USDM");
  await sees(page, "Only 0.000001 USDM of 20.00 USDM so far.");
  expect(await scan(page.locator(".qr"))).toContain("pay=19.999999USDM");
});

test("recipients come from the chain, and their names belong to one account", {
  tags: "extended",
}, async () => {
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

test("no source is asked before a currency is chosen, and a missing or old rate gives no figure", {
  tags: "extended",
}, async () => {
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

test("a name belongs to one memo, a filled-in memo to one address, and a typed memo stays", async () => {
  const exchange = await stage().chain.addressOf("guardian");
  const link = (memo: string) => `/send?pay=1USDM&to=${exchange}&memo=${memo}`;
  const page = await stage().open(link("MINE"), { width: 360 });
  const memo = page.locator("#memo");
  const name = page.getByLabel("Name (only on this device)");
  await sign(page, "Send 1 USDM");
  await name.fill("My exchange");
  await page.goto(stage().url + link("OTHER"));
  await sees(page, "had a different memo (MINE)");
  await sign(page, "Send 1 USDM");
  expect(await name.inputValue()).toBe("");

  await page.locator("#recipient").fill("my");
  await press(page, /^My exchange/);
  expect(await memo.inputValue()).toBe("MINE");
  await page.locator("#recipient").fill(await stage().chain.addressOf("trader"));
  expect(await memo.inputValue()).toBe("");
  await press(page, "Clear");
  await memo.fill("TYPED");
  await press(page, /^My exchange/);
  await sees(page, "had a different memo (MINE)");
  expect(await memo.inputValue()).toBe("TYPED");
  await page.reload();
  await page.locator("#recipient").fill(await stage().chain.addressOf("trader"));
  expect(await memo.inputValue()).toBe("TYPED");
  await page.goto(`${stage().url}/send?memo=LINK`);
  await press(page, /^My exchange/);
  expect(await memo.inputValue()).toBe("MINE");

  await give(exchange, "3USDM");
  await marsd(`tx token send ${await stage().chain.addressOf("minter")} 3USDM --from guardian --yes`);
  await page.goto(stage().url);
  await sees(page, "To My exchange");
  expect(await page.getByText("To My exchange").count()).toBe(1);
  await sees(page, `From …${exchange.slice(-5)}`);
});

test("a request that appears during an outage reports what arrived meanwhile", {
  tags: "extended",
}, async () => {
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

test("a buyer sees what they spent and a shop's owner their income, despite transfers of nothing", {
  tags: "extended",
}, async () => {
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
  await sees(owner, "paid 4.5 USDM for invoice bun of shop no. 1");

  await marsd("tx payments refund 1 bun 2USDM --from staker --yes");
  await marsd(
    `tx trade 6USDC USDM --recipient ${await stage().chain.addressOf("trader")} --from minter --yes`,
  );
  await buyer.reload();
  await sees(buyer, /minted 6 USDM for 6 USDC.*\+6\.00 USDM/);
  await sees(buyer, /Shop 1 refunded 2 USDM.*\+2\.00 USDM/);
});

test("the history lists what somebody took under an allowance", { tags: "extended" }, async () => {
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
