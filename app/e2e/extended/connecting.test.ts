// Obstacles to connecting a wallet, whether Keplr or a passkey.

import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { press, sees } from "../act";
import { connect, createWallet, hidePasskeys, opens } from "../passkey";
import { openPhone } from "../phone";
import { staged } from "../stage";

const stage = staged();

test("without a wallet everything can be read, and Keplr is suggested", async () => {
  const page = await stage().open("/mint?pay=5USDC", { wallet: null });
  await sees(page, "Mint at the treasury");
  await page.getByRole("banner").getByRole("button", { name: "Connect wallet" }).click();
  await sees(page, "No wallet was found in this browser.");
});

test("each step of connecting can be declined", async () => {
  const page = await stage().open("/mint", { wallet: { reject: "suggest" } });
  const button = page.getByRole("banner").getByRole("button", { name: "Connect wallet" });
  for (const reject of ["suggest", "enable"] as const) {
    await page.evaluate((next) => {
      window.script = { reject: next };
    }, reject);
    await button.click();
    await press(page, "Keplr");
    await sees(page, "Keplr could not be connected.");
    await press(page, "Close");
  }
});

test("a locked wallet gives its reason", async () => {
  const page = await stage().open("/mint", { wallet: { locked: true } });
  await page.getByRole("banner").getByRole("button", { name: "Connect wallet" }).click();
  await sees(page, "Keplr could not be connected.");
  await sees(page, "Your wallet is locked.");
});

test("a retry continues with its passkey, unless the user starts over", async () => {
  const { page, uses } = await openPhone(stage(), "/");
  await hidePasskeys(page);
  await connect(page, "Create a wallet");
  await press(page, "Start over with a new passkey");
  await expect.poll(uses).toEqual([1, 1]);
  await sees(page, "press the button above to finish");
  await page.reload();
  await createWallet(page);
  expect((await uses()).sort()).toEqual([1, 3]);
});

test("an owner keeps the wallet when no script but the first ones loads", async () => {
  const { page } = await openPhone(stage(), "/");
  const address = await createWallet(page);
  const html = await (await fetch(stage().url)).text();
  await page.route(
    ({ pathname }) => pathname.endsWith(".js") && !html.includes(pathname),
    (route) => route.abort(),
  );
  await page.reload();
  await opens(page, address);
  await page.close();
  expect(stage().faults.splice(0)).toContainEqual(expect.stringContaining("ERR_FAILED"));
});

test("a chat app's browser sends people to their own", async () => {
  const prepare = async (page: Page) => void (await page.addInitScript("delete window.PublicKeyCredential"));
  const page = await stage().open(stage().namedUrl, { wallet: null, width: 360, prepare });
  await press(page, "Connect wallet");
  await sees(page, "Open this page in your browser");
  await sees(page, "Copy the link");
});

test("without PRF, the app says so and offers Keplr", async () => {
  const { page } = await openPhone(stage(), "/", { hasPrf: false });
  await press(page, "Connect wallet");
  await press(page, "Create a wallet");
  await sees(page, "cannot keep a wallet in a passkey. You can use Keplr instead.");
  await page.getByRole("link", { name: "Open in the Keplr app" }).waitFor();
  expect(await page.evaluate(() => localStorage.getItem("mars.passkey"))).toBeNull();
});

test("the address that a local chain prints leads to one where passkeys work", async () => {
  const { page } = await openPhone(stage(), `${stage().url}/pools`);
  await press(page, "Connect wallet");
  await page.getByRole("link", { name: "Continue on localhost" }).click();
  await page.waitForURL(`${stage().namedUrl}/pools`);
  expect(await createWallet(page)).toMatch(/^mars1/);
});
