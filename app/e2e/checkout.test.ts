// A till that prices in its own currency, and the page that its buyers see.

import { parseLink, signedLink } from "mars-sdk";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { packLink } from "../src/packed-link";
import { violations } from "./accessibility";
import { atStep, pick, press, sees, sign, type } from "./act";
import { holdCalls } from "./hold";
import { staged } from "./stage";

const stage = staged();

async function tillIn(currency: string): Promise<Page> {
  const till = await stage().open("/till", { width: 360 });
  await type(till, "Name of a new shop", "Mars Cafe");
  await press(till, "Open the shop");
  await till.getByLabel("Currency").selectOption(currency);
  await sees(till, `There is no rate for ${currency} yet.`);
  return till;
}

const canCharge = (till: Page) => till.getByRole("button", { name: "Charge" }).isEnabled();

test("a buyer sees the price in pesos, mints to pay, and is led back to the shop", async () => {
  const till = await tillIn("MXN");
  await till.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await type(till, "Price in MXN", "1.710");
  expect(await canCharge(till)).toBe(false);
  await type(till, "MXN per USDM", "17,1");
  await sees(till, "Write 1710 or 1.71.");
  await type(till, "Price in MXN", "1.710,00");
  await sees(till, "1,710.00 MXN = 100.00 USDM");
  await till.getByText("Order details").click();
  await type(till, "Description", "<b>Tacos</b>");
  await type(till, "Order reference", "mesa 4");
  await type(till, "Return link", "javascript:alert(1)");
  await press(till, "Charge");
  await sees(till, "must start with https://");
  expect(await violations(till)).toEqual([]);
  await type(till, "Return link", "https://café.example/orders/4");
  await press(till, "Charge");
  await press(till, "Copy the link");
  await sees(till, "Copied");
  const link = await till.evaluate(() => navigator.clipboard.readText());

  const stripped = link.slice(stage().url.length, link.indexOf("&d="));
  const buyer = await stage().open(stripped, { wallet: { account: "trader" }, width: 360 });
  await sees(buyer, "This link was changed or cut short");
  expect(await buyer.getByRole("button", { name: /^Pay/ }).count()).toBe(0);
  await buyer.goto(link);
  await sees(buyer, "<b>Tacos</b>");
  await pick(buyer, "You pay", "USDC");
  await sees(buyer, "Mint at the treasury");
  await sign(buyer, "Pay 100.00 USDM");
  const back = buyer.getByRole("link", { name: "Return to xn--caf-dma.example" });
  expect(await back.getAttribute("href")).toBe("https://xn--caf-dma.example/orders/4");
  expect(await violations(buyer)).toEqual([]);
  await till.reload();
  await sees(till, "Paid 1,710.00 MXN 100.00 USDM");
  for (const page of [buyer, till]) for (const text of ["1,710.00 MXN", "mesa 4"]) await sees(page, text);
  await press(till, "Next customer");
  await till
    .getByRole("listitem")
    .filter({ hasText: /1,710.00 MXN 100.00 USDM.*mesa 4/ })
    .waitFor();
  const refund = await till.getByRole("button", { name: "Refund" }).boundingBox();
  expect(refund && refund.x + refund.width).toBeLessThan(360);
});

test("a till does not charge at an old rate, whether typed or from a source", async () => {
  const { chain, url } = stage();
  const [file, source] = [await chain.network(), `${url}/rates.json`];
  await chain.writeNetwork({ ...file, mars: { ...file.mars, rate_sources: [source] } });
  const till = await tillIn("JPY");
  const today = Math.floor(Date.now() / 1000);
  await till.route(source, (route) =>
    route.fulfill({ json: { base: "USD", timestamp: today, rates: { JPY: 150 } } }),
  );
  await type(till, "JPY per USDM", "120");
  await till.getByLabel("Rate source").selectOption(source);
  await type(till, "Price in JPY", "６００");
  await sees(till, "600 JPY = 4.00 USDM");

  await till.clock.setSystemTime((today + 8 * 86_400) * 1000);
  await till.reload();
  await type(till, "Price in JPY", "600");
  for (const remedy of ["Type my own rate", "Keep it for another day"]) {
    await sees(till, remedy);
    expect(await canCharge(till)).toBe(false);
    await press(till, remedy);
  }
  await sees(till, "600 JPY = 5.00 USDM");
});

const marsd = async (line: string) => (await stage().chain.marsd(...line.split(" "))).trim();

async function invoiceLink(price = "4.5USDM"): Promise<string> {
  await marsd("tx payments open Cafe --till voter --from staker --yes");
  return marsd(`invoice ${price} --merchant 1 --id tea --till voter --page ${stage().url}/ --quiet`);
}

test("a payment of another invoice with the same id and amount is no receipt, for till or buyer", async () => {
  const till = await tillIn("MXN");
  await till.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await till.getByLabel("Currency").selectOption("");
  await type(till, "Amount in USDM", "5");
  await press(till, "Charge");
  await press(till, "Copy the link");
  await sees(till, "Copied");
  const link = await till.evaluate(() => navigator.clipboard.readText());
  const { key } = await till.evaluate(() => JSON.parse(localStorage.getItem("mars.till") ?? ""));
  const { chainId, contract, invoice } = parseLink(link) ?? expect.unreachable();
  const twin = await signedLink("/", key, chainId, contract, { ...invoice, expiry: invoice.expiry + 1 });
  await marsd(`tx payments pay ${twin} --with 6USDC --from trader --yes`);
  const buyer = await stage().open(link.slice(stage().url.length));
  for (const page of [till, buyer]) await sees(page, "Another invoice with the same ID was paid instead");
});

test("a till shows no code while payments are paused", async () => {
  const till = await tillIn("MXN");
  await type(till, "MXN per USDM", "18");
  await type(till, "Price in MXN", "90");
  await press(till, "Charge");
  await till.locator(".qr").waitFor();
  await marsd("tx payments pause --from guardian --yes");
  await sees(till, "Shop payments are paused");
  expect(await till.locator(".qr").count()).toBe(0);
  await press(till, "Hide");
  await type(till, "Price in MXN", "90");
  expect(await canCharge(till)).toBe(false);
});

test("Keplr's app gets an invoice that was pasted, though it unescapes the link first", async () => {
  const page = await stage().open("/pay", { wallet: null, width: 360 });
  await type(page, "Payment link", await invoiceLink());
  await press(page, "Open");
  await page.getByText("Skip to content").press("Enter");
  const { search } = new URL((await page.getByText("Open in the Keplr app").getAttribute("href")) ?? "");
  const inKeplr = await stage().open(new URLSearchParams(decodeURIComponent(search)).get("url") ?? "");
  await sees(inKeplr, "Cafe (shop 1) asks for");
  expect(inKeplr.url()).toBe(page.url());
});

test("a buyer with USDC starts with it, and no tab offers a payment that is in flight", async () => {
  const link = await invoiceLink();
  await marsd("dev set-balance minter 10MARS,10USDC");
  const first = await stage().open("/");
  await sees(first, "Your history");
  await first.goto(link);
  await first.getByLabel("You pay: asset").filter({ hasText: "USDC" }).waitFor();
  const second = await first.context().newPage();
  await second.goto(link);
  await sees(second, "You pay");

  const release = await holdCalls(first, stage().chain.rpc, "broadcast_tx");
  await sign(first, "Pay 4.50 USDM");
  for (const tab of [first, second]) {
    await atStep(tab, "Wait for a block");
    expect(await tab.getByText("You pay").count()).toBe(0);
  }
  release();
  await sees(first, "by you");
  await sees(second, "Paid 4.50 USDM");
});

test("a request for another network fills in nothing", async () => {
  const page = await stage().open(
    `/send?pay=5USDM&to=${await stage().chain.addressOf("trader")}&chain=mars-1`,
  );
  await sees(page, "This payment is for another network");
  expect(await page.locator("form").count()).toBe(0);
});

test("a price in dollars cannot hide a larger invoice", async () => {
  const page = await stage().open(await invoiceLink("4.50USD --rate 0.01"), { width: 360 });
  await sees(page, "costs more than its price in dollars. You would pay 450.00 USDM.");
});

test("a second request in the same tab replaces the first", async () => {
  const [first, second] = await Promise.all(["trader", "voter"].map(stage().chain.addressOf));
  const page = await stage().open(`/send?pay=5USDC&to=${first}`);
  await sees(page, `Goes to${first}`);
  const { hash } = new URL(packLink(`${stage().url}/send?pay=6USDC&to=${second}`));
  await page.evaluate(`location.hash = "${hash}"`);
  await sees(page, `Goes to${second}`);
});

test("after connecting, the Pay button stays where it appears, and the page keeps the focus", async () => {
  const marsd = (line: string) => stage().chain.marsd(...line.split(" "));
  await marsd("tx treasury mint 12345USDC --from minter --yes");
  await marsd("tx payments open Cafe --till staker --from staker --yes");
  const link = await marsd("invoice 4.5USDM --merchant 1 --id tea --till staker --quiet");
  const prepare = async (page: Page) => void (await page.addInitScript('delete localStorage["mars.wallet"]'));
  const page = await stage().open(`/pay${link.trim().slice(link.indexOf("#"))}`, { width: 360, prepare });
  await page.getByRole("main").getByRole("button", { name: "Connect wallet" }).click();
  await sees(page, "Use a passkey");
  expect(await page.getByText("Create a wallet").count()).toBe(0);
  const tops = await page.evaluateHandle(() => {
    const seen = new Set<number>();
    new MutationObserver(() => {
      const button = document.querySelector(".payment .act > .button.main");
      if (button?.textContent?.startsWith("Pay")) seen.add(button.getBoundingClientRect().top);
    }).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    return seen;
  });
  await press(page, "Keplr");
  await sees(page, /Network fee\s*0\.\d/);
  await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe("main");
  expect(await tops.evaluate((seen) => [...seen])).toHaveLength(1);
});
