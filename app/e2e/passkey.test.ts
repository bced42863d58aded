// The passkey wallet with a real WebAuthn client. keplr/two-chains.ts runs its story on marschaind as well.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { ADDRESS, PHRASE } from "../src/test/passkey";
import { violations } from "./accessibility";
import { press, sees, sign, type } from "./act";
import { BROWSER_ARGUMENTS, browserPath } from "./browser";
import { WAIT_LIMIT } from "./limits";
import { connect, createWallet, hidePasskeys, opens } from "./passkey";
import { openPhone, phoneStory } from "./phone";
import { inspectScreen } from "./screen";
import { staged } from "./stage";

const stage = staged();
const marsd = (line: string) => stage().chain.marsd(...line.split(" "));

test("somebody without a wallet creates one, receives USDM, pays a till, loses the passkey, and pays again", async () => {
  const file = await stage().chain.network();
  await stage().chain.writeNetwork({ ...file, mars: { ...file.mars, convert: true } });
  await marsd("tx treasury mint 200USDC --from minter --yes");
  expect((await phoneStory(stage(), "en-US")).phrase.split(" ")).toHaveLength(24);
});

test("a second wallet leaves the first passkey alone, and signs only after a review and a fingerprint", async () => {
  const { page, uses, recognizes } = await openPhone(stage(), "/till");
  const first = await createWallet(page);
  await press(page, "Disconnect");
  const second = await createWallet(page);
  expect(second).not.toBe(first);
  await marsd(`dev set-balance ${second} 10MARS`);
  await page.reload();
  await type(page, "Name of a new shop", "Kiosk");
  await press(page, "Open the shop");
  await page.getByRole("dialog").getByText("Open the shop").waitFor();
  expect(await uses()).toEqual([2, 2]);
  await press(page, "Confirm");
  await sees(page, `Payments to shop 1 go to ${second}`);

  await recognizes(false);
  await sign(page, "Remove");
  await sees(page, /The passkey request was canceled.* your 24 words.* Nothing was sent/);
  await sees(page, "Back up your wallet");
});

async function enterWords(page: Page, words: string): Promise<void> {
  await type(page, "Your 24 words, in order", words);
  // A tap beside the dialog keeps them, and so does Escape.
  await page.mouse.click(2, 2);
  await page.keyboard.press("Escape");
  await press(page, "Continue");
}

test("the words stay private, and a restored passkey asks for them in each browser", async () => {
  const { page, uses, clearStorage } = await openPhone(stage(), "/");
  const traces: string[] = [];
  page.on("request", (request) => traces.push(request.url(), request.postData() ?? ""));
  page.on("console", (message) => traces.push(message.text()));
  await connect(page, "I lost my passkey");
  await enterWords(page, PHRASE);
  await sees(page, "This account has never been used");
  const field = await page
    .locator("textarea")
    .evaluate(({ spellcheck, translate, autocomplete }: HTMLTextAreaElement) => ({
      spellcheck,
      translate,
      autocomplete,
    }));
  expect(field).toEqual({ spellcheck: false, translate: false, autocomplete: "off" });
  traces.push(await page.content());
  await press(page, "Restore this wallet");
  await opens(page, ADDRESS);
  traces.push(
    await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state, location.href])),
  );
  expect(traces.join()).not.toMatch(/rhythm|0a0b0c0d0e0f/);

  await press(page, /^Wallet /);
  await press(page, "Disconnect");
  await connect(page, "I already have a passkey");
  await opens(page, ADDRESS);

  await clearStorage();
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("", "QuotaExceededError");
    };
  });
  await connect(page, "I already have a passkey");
  await sees(page, "needs its 24 words once in each browser");
  await enterWords(page, `${"abandon ".repeat(23)}art`);
  await sees(page, "belong to a different account than this passkey");
  await enterWords(page, PHRASE);
  await press(page, "Restore this wallet");
  await opens(page, ADDRESS);
  await sees(page, /could not save your wallet.* need your 24 words again/);
  expect(await uses()).toHaveLength(1);
});

test("a restored wallet moves its money to a new one, and both still open", async () => {
  const file = await stage().chain.network();
  await stage().chain.writeNetwork({ ...file, mars: { ...file.mars, convert: true } });
  await marsd("tx treasury mint 200USDC --from minter --yes");
  for (const amount of ["50USDM", "7USDC"])
    await marsd(`tx bank send ${ADDRESS} ${amount} --from minter --yes`);
  const { page, uses } = await openPhone(stage(), "/");
  await page.evaluate(() => void Object.defineProperty(navigator, "userAgent", { value: "iPhone" }));
  await connect(page, "I lost my passkey");
  await enterWords(page, PHRASE);
  await press(page, "Restore this wallet");
  await opens(page, ADDRESS);
  await sees(page, /Your lost passkey still works.*may delete its copy.*seven days/);
  await page.getByRole("link", { name: "Move my money to a new wallet" }).click();
  await press(page, "Create a wallet");
  await sees(page, "Show the 24 words");
  await page.reload();
  await press(page, "Continue");
  await press(page, "Show the 24 words");
  await sees(page, /^24\. /);
  const words = (await page.locator(".phrase li").allInnerTexts()).map((line) => line.replace(/^\d+\. /, ""));
  expect(words.join(" ")).not.toBe(PHRASE);
  await press(page, "I have written them down");
  await sees(page, "Finish the backup");
  for (const label of await page.getByRole("main").locator("label").allInnerTexts())
    await type(page, label, words[Number(label.replace(/\D/g, "")) - 1] ?? "");
  expect(await page.getByRole("button", { name: "Move my money" }).count()).toBe(0);
  await press(page, "Finish the backup");
  const next = await page.locator("main p.address").innerText();
  await sees(page, "to pay its network fees");
  await inspectScreen(page, "move");
  await sign(page, "Move my money");
  await page.locator(".note.good").waitFor();
  await sees(page, "There is no balance left to move.");
  await press(page, "Open the new wallet");
  await opens(page, next);
  await press(page, /^Wallet /);
  for (const held of [/USDM\s*(49\.|50)/, /USDC\s*7/])
    await page.locator(".balances").getByText(held).waitFor();
  await page.getByRole("link", { name: "Your old wallet" }).click();
  await press(page, "Open the old wallet");
  await opens(page, ADDRESS);
  expect(await uses()).toHaveLength(2);
  await press(page, /^Wallet /);
  await sees(page, "Payments go to your old wallet");
  expect(await page.getByText("Copy address").count()).toBe(0);
  await press(page, "Use the old address anyway");
  await sees(page, "Copy address");
  await press(page, "Close");

  // A new wallet whose passkey has vanished gets nothing more.
  await hidePasskeys(page);
  await press(page, "Continue");
  await sees(page, "The passkey request was canceled");
  expect(await page.getByText("Send one asset at a time").count()).toBe(0);
});

test("an account that is unused, unchecked or changed opens only after a warning", async () => {
  const { page, clearStorage } = await openPhone(stage(), "/");
  const address = await createWallet(page);
  await press(page, "Disconnect");
  await page.evaluate(() => {
    const first = new Uint8Array(32).fill(7);
    PublicKeyCredential.prototype.getClientExtensionResults = () => ({ prf: { results: { first } } });
  });
  await connect(page, "I already have a passkey");
  await sees(page, "now opens a different account");
  await sees(page, address);
  expect(await violations(page)).toEqual([]);

  await clearStorage();
  await connect(page, "I already have a passkey");
  await sees(page, "has never been used");
  await press(page, "Go back");
  await page.route(stage().chain.rpc, (route) => route.fulfill({ body: "Down for maintenance" }));
  await press(page, "I already have a passkey");
  await sees(page, "cannot tell your account from a different one");
  await page.unrouteAll({ behavior: "wait" });
  await press(page, "Open this account anyway");
  await opens(page, address);
});

test("without a checked backup, Receive needs the passkey; the account's dialog restores a wallet", async () => {
  const { page, losePasskeys } = await openPhone(stage(), "/");
  const address = await createWallet(page);
  await page.reload();
  await press(page, "Receive");
  await page.locator(".qr").waitFor();
  await losePasskeys();
  // The backup of 0.19.0, which took one tap.
  await page.evaluate((key) => localStorage.setItem(key, "true"), `mars.backed-up.${address}`);
  await page.reload();
  await press(page, "Receive");
  await sees(page, "money sent to this wallet is lost");
  expect(await page.locator(".qr").count()).toBe(0);

  for (const [path, text] of [
    ["send", "cannot be undone"],
    ["transfer", "money sent to this wallet is lost"],
  ] as const) {
    await page.goto(`${stage().namedUrl}/${path}`);
    await sees(page, text);
    expect(await page.getByText(address).count()).toBe(0);
  }

  await press(page, /^Wallet /);
  await sees(page, "Your 24 words have not been checked");
  await press(page, "I lost my passkey");
  await enterWords(page, PHRASE);
  await sees(page, /This replaces Wallet .* To open it again/);
  await press(page, "Restore this wallet");
  await opens(page, ADDRESS);
  await losePasskeys();
  await page.reload();
  await sees(page, ADDRESS);
});

test("the app can be installed, and runs only its own scripts", async () => {
  // Chromium installs nothing in the private windows that the other tests use.
  const profile = await mkdtemp(join(tmpdir(), "mars-profile-"));
  const context = await chromium.launchPersistentContext(profile, {
    timeout: WAIT_LIMIT,
    executablePath: browserPath(),
    args: BROWSER_ARGUMENTS,
  });
  onTestFinished(() =>
    context.close().then(() => rm(profile, { recursive: true, force: true, maxRetries: 5 })),
  );
  context.setDefaultTimeout(WAIT_LIMIT);
  const page = await context.newPage();
  const response = await page.goto(stage().namedUrl);
  expect(response?.headers()["content-security-policy"]).toMatch(/^default-src 'none'; script-src 'self';/);
  const browser = await context.newCDPSession(page);
  expect((await browser.send("Page.getAppManifest")).data).toContain("standalone");
  expect(await browser.send("Page.getInstallabilityErrors")).toEqual({ installabilityErrors: [] });
});
