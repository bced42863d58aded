// A phone's first page, Receive and the recipients of Send. If SCREENSHOTS names a folder, the screens are saved there.

import { expect, test } from "vitest";
import { press, sees, sign, type } from "./act";
import { scan } from "./camera";
import { stagedHome, watching } from "./home";
import { speaker } from "./languages";
import { inspectScreen, LOCALES } from "./screen";

const { stage, marsd, give, openReceive, publishRate } = stagedHome();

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
  await page.locator(".receiver").first().fill(friend);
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
  expect(await page.locator(".receiver").first().inputValue()).toBe(friend);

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

  await page.locator(".receiver").first().fill("my");
  await press(page, /^My exchange/);
  expect(await memo.inputValue()).toBe("MINE");
  await page
    .locator(".receiver")
    .first()
    .fill(await stage().chain.addressOf("trader"));
  expect(await memo.inputValue()).toBe("");
  await press(page, "Clear");
  await memo.fill("TYPED");
  await press(page, /^My exchange/);
  await sees(page, "had a different memo (MINE)");
  expect(await memo.inputValue()).toBe("TYPED");
  await page.reload();
  await page
    .locator(".receiver")
    .first()
    .fill(await stage().chain.addressOf("trader"));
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
