// The passkey wallet with a real WebAuthn client. keplr/two-chains.ts runs its story on marschaind as well.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { press, sees, sign, type } from "./act";
import { BROWSER_ARGUMENTS, browserPath } from "./browser";
import { WAIT_LIMIT } from "./limits";
import { openPhone, phoneStory } from "./phone";
import { staged } from "./stage";

const stage = staged();
const marsd = (line: string) => stage().chain.marsd(...line.split(" "));

/** Leaves the account's dialog open, and returns its address. */
async function createWallet(page: Page): Promise<string> {
  await page.getByRole("banner").getByRole("button", { name: "Connect wallet" }).click();
  await press(page, "Create a wallet");
  await press(page, /^Wallet [0-9A-F]{6}/);
  return page.getByRole("dialog").locator(".address").innerText();
}

test("somebody without a wallet creates one, receives USDM, pays a till, and gets the account back", async () => {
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
  await sees(page, /The passkey request was canceled.* Nothing was sent/);
  expect(await page.getByText("Back up your wallet").count()).toBe(0);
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
