import { expect, test } from "vitest";
import { atStep, press, sees, sign } from "./act";
import { staged } from "./stage";

const stage = staged();

test("a slow wallet is waited for, and shows a new token after the first mint", async () => {
  const page = await stage().open("/mint?pay=100USDC", { wallet: { slow: 1_500, reading: true } });
  await sign(page, "Mint 100 USDM");
  await atStep(page, "Confirm in your wallet");
  await page.evaluate("window.script.reading = false");
  await sees(page, "You minted 100 USDM for 100 USDC.");
  await press(page, "Show USDM in Keplr");
  await page.getByRole("button", { name: "Show USDM in Keplr" }).waitFor({ state: "detached" });
});

test("after declining in the wallet, one can try again", async () => {
  const page = await stage().open("/mint?pay=100USDC", { wallet: { reject: "sign" } });
  await sign(page, "Mint 100 USDM");
  await sees(page, "You declined in the wallet.");
  await page.evaluate(() => {
    window.script = {};
  });
  await sign(page, "Mint 100 USDM");
  await sees(page, "You minted 100 USDM for 100 USDC.");
});

test("a hardware wallet signs, and may change the fee", async () => {
  const page = await stage().open("/mint?pay=100USDC", { wallet: { ledger: true, fee: "54321" } });
  await sign(page, "Mint 100 USDM");
  await sees(page, "You minted 100 USDM for 100 USDC.");
  const link = await page.getByRole("link", { name: /^Block/ }).getAttribute("href");
  const transaction = await stage().chain.marsd(
    "query",
    "tx",
    link?.slice("/tx/".length) ?? "",
    "-o",
    "json",
  );
  expect(transaction).toContain("54321umars");
});

test("the app follows a change of account in the wallet", async () => {
  const page = await stage().open("/stake");
  await page.getByRole("button", { name: /^minter/ }).waitFor();
  await page.evaluate(() => {
    window.script = { account: "trader" };
    window.dispatchEvent(new Event("keplr_keystorechange"));
  });
  await page.getByRole("button", { name: /^trader/ }).waitFor();
});

test("a new address gets coins on a test chain", async () => {
  const { chain } = stage();
  const address = "mars1a7r39n8m75r2mtcuq2cvanpawyxlsxnqr3ff4h";
  await chain.dev("setBalance", { address, coins: "0umars" });
  const page = await stage().open("/mint?pay=1USDC", { wallet: { account: "trader" } });
  await press(page, "Get test coins");
  await sign(page, "Mint 1 USDM");
  await sees(page, "You minted 1 USDM for 1 USDC.");
  expect(await page.getByText("You need a coin for network fees.").count()).toBe(0);
});

test("a remembered address is offered only once the wallet has confirmed it", async () => {
  const page = await stage().open("/transfer");
  const address = page.locator(".address");
  const old = await address.innerText();
  await page.addInitScript('window.script = { account: "trader", locked: true }');
  await page.reload();
  await sees(page, "Keplr did not confirm your address.");
  await page.getByText("Details").click();
  await sees(page, "Key store locked");
  await press(page, /^minter/);
  await sees(page, "Show my address");
  expect(await address.or(page.getByText("Copy address")).count()).toBe(0);
  await press(page, "Close");
  await page.evaluate("window.script.locked = false");
  await press(page, "Try again");
  expect(await address.innerText()).not.toBe(old);

  // The wallet changes again, and the page misses the event.
  await page.evaluate("window.script = {}");
  await press(page, /^trader/);
  expect(await page.getByRole("dialog").locator(address).innerText()).toBe(old);
});
