// A phone without any wallet app: Chromium at 360 px, with its virtual authenticator and its fake camera.

import type { Page } from "playwright-core";
import { expect } from "vitest";
import { press, sees, type } from "./act";
import { film, scan } from "./camera";
import { speaker } from "./languages";
import { inspectScreen } from "./screen";
import type { AnyChain, Stage } from "./stage";

export type Phone = {
  page: Page;
  /** For each passkey on the phone, how often it was used. */
  uses(): Promise<number[]>;
  /** Whether the fingerprint sensor accepts the user from now on. */
  recognizes(isUserVerified: boolean): Promise<unknown>;
  losePasskeys(): Promise<unknown>;
  clearStorage(): Promise<void>;
};

export async function openPhone(
  stage: Stage<AnyChain>,
  path: string,
  { locale = "en-US", hasPrf = true } = {},
): Promise<Phone> {
  const page = await stage.open(new URL(path, stage.namedUrl).href, { wallet: null, width: 360, locale });
  const browser = await page.context().newCDPSession(page);
  await browser.send("WebAuthn.enable");
  const sensor = await browser.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      ctap2Version: "ctap2_1",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      hasPrf,
    },
  });
  return {
    page,
    uses: async () =>
      (await browser.send("WebAuthn.getCredentials", sensor)).credentials.map(({ signCount }) => signCount),
    recognizes: (isUserVerified) => browser.send("WebAuthn.setUserVerified", { ...sensor, isUserVerified }),
    losePasskeys: () => browser.send("WebAuthn.clearCredentials", sensor),
    async clearStorage() {
      await page.evaluate(() => sessionStorage.clear());
      await browser.send("Storage.clearDataForOrigin", { origin: stage.namedUrl, storageTypes: "all" });
      await page.goto(stage.namedUrl);
    },
  };
}

async function asTestAccount(page: Page): Promise<void> {
  await page.addInitScript('localStorage["mars.wallet"] = "Test account"');
}

/**
 * Somebody at a till creates a wallet, receives 120 USDM from the account `minter`, pays, loses the browser's storage,
 * and backs the wallet up. Then they lose the passkey too, restore the wallet, and pay again.
 * If SCREENSHOTS names a folder, every screen is saved there.
 */
export async function phoneStory(
  stage: Stage<AnyChain>,
  locale: string,
  feeCoin: "USDM" | "MARS" = "USDM",
): Promise<{ page: Page; address: string; phrase: string }> {
  const say = speaker(locale);
  let screens = 0;
  const inspect = (page: Page, name: string) =>
    inspectScreen(page, `${locale}-${String(++screens).padStart(2, "0")}-${name}`);
  const left = feeCoin === "USDM" ? "115\\.4\\d" : "115\\.50";
  const ready = (page: Page, name: string) =>
    page.getByRole("button", { name, exact: true, disabled: false }).waitFor();
  const visitor = { wallet: asTestAccount, width: 360, locale };

  const till = await stage.open(`${stage.namedUrl}/till`, visitor);
  await type(till, say("Name of a new shop"), "Mars Cafe");
  await press(till, say("Open the shop"));
  await till.getByLabel(say("Currency")).selectOption("MXN");
  await type(till, say("{currency} per USDM", { currency: "MXN" }), "18");
  await type(till, say("Price in {currency}", { currency: "MXN" }), "81");
  await press(till, say("Charge"));
  const phone = await openPhone(stage, await scan(till.locator(".qr")), { locale });
  await inspect(till, "till");

  const { page } = phone;
  await ready(page, say("Create a wallet"));
  await inspect(page, "no-wallet");
  await press(page, say("Create a wallet"));
  await ready(page, say("Receive"));
  expect(await phone.uses()).toEqual([2]);
  await inspect(page, "empty-wallet");
  await press(page, say("Receive"));
  // The code asks for the price and its fee.
  const request = new URL(await scan(page.locator(".qr"))).searchParams;
  expect(Number.parseFloat(request.get("pay") ?? "")).toBeGreaterThan(4.5);
  const address = request.get("to") ?? "";
  await type(page, say("Amount in USDM (optional)"), "120");
  await film(page.getByRole("img", { name: "120.00 USDM" }), stage.camera);
  await inspect(page, "request");

  const friend = await stage.open("/send", visitor);
  await press(friend, say("Scan a code"));
  await friend.getByRole("button", { name: "120 USDM", disabled: false }).waitFor();
  await inspect(friend, "send");
  await friend.getByRole("button", { name: "120 USDM" }).click();
  await friend.getByRole("dialog").getByText(address).waitFor();
  await press(friend, say("Confirm"));
  await friend.locator(".note.good").waitFor();
  await friend.close();
  await ready(page, say("Pay {amount}", { amount: "4.50 USDM" }));
  await sees(page, say("You received {amount}.", { amount: "120.00 USDM" }));
  await inspect(page, "received");

  await film(till.locator(".qr"), stage.camera);
  await page.goto(stage.namedUrl);
  await page.getByRole("heading", { name: "120.00" }).waitFor();
  await inspect(page, "home");
  // Three taps, and then the passkey.
  await page
    .getByRole("main")
    .getByRole("link", { name: say("Pay"), exact: true })
    .click();
  const pay = say("Pay {amount}", { amount: "4.50 USDM" });
  await ready(page, pay);
  await inspect(page, "invoice");
  await press(page, pay);
  await ready(page, say("Confirm"));
  await inspect(page, "review");
  expect(await phone.uses()).toEqual([2]);
  await press(page, say("Confirm"));
  for (const each of [page, till]) {
    await each.getByRole("heading", { name: `${say("Paid")} 81.00 MXN 4.50 USDM` }).waitFor();
    expect(await each.locator("main").innerText()).not.toContain("._d");
    await inspect(each, "paid");
  }
  expect(await phone.uses()).toEqual([3]);
  await press(till, say("Next customer"));
  await till.getByRole("listitem").getByText("81.00 MXN").scrollIntoViewIfNeeded();
  await inspect(till, "payments");

  await phone.clearStorage();
  await press(page, say("Connect wallet"));
  await ready(page, say("I already have a passkey"));
  await inspect(page, "connect");
  await press(page, say("I already have a passkey"));
  await page.getByRole("heading", { name: new RegExp(left) }).waitFor();
  await press(page, say("Back up your wallet"));
  await inspect(page, "backup");
  await press(page, say("Show the 24 words"));
  await sees(page, /^24\. /);
  await inspect(page, "phrase");
  const lines = await page.locator(".phrase li[translate=no]").allInnerTexts();
  const words = lines.map((line) => line.replace(/^\d+\. /, ""));
  await press(page, say("I have written them down"));
  await ready(page, say("Finish the backup"));
  expect(await page.locator(".phrase").count()).toBe(0);
  const labels = await page.getByRole("dialog").locator("label").allInnerTexts();
  expect(labels).toHaveLength(2);
  for (const label of labels) {
    const place = label.replace(/\D/g, "");
    await press(page, say("Finish the backup"));
    await sees(page, say("Word {place} does not match. Check your copy against the words.", { place }));
    await type(page, label, `${words[Number(place) - 1]?.toUpperCase()} `);
  }
  await inspect(page, "two-words");
  await press(page, say("Finish the backup"));
  await page.getByText(say("Back up your wallet")).first().waitFor({ state: "detached" });

  await phone.losePasskeys();
  await phone.clearStorage();
  await type(till, say("Price in {currency}", { currency: "MXN" }), "36");
  await press(till, say("Charge"));
  await page.goto(await scan(till.locator(".qr")));
  await press(page, say("I already have a passkey"));
  await sees(page, say("If it is lost, your 24 words restore the wallet."));
  await inspect(page, "no-passkey");
  await press(page, say("I lost my passkey"));
  await type(page, say("Your 24 words, in order"), words.with(6, "mistaek").join(" "));
  await press(page, say("Continue"));
  await page
    .locator("[role=alert][translate=no]")
    .getByText(/7.*mistaek/)
    .waitFor();
  await inspect(page, "restore");
  await type(page, say("Your 24 words, in order"), lines.join("\n"));
  await press(page, say("Continue"));
  await sees(page, address);
  await sees(page, new RegExp(`${left} USDM`));
  await inspect(page, "restore-review");
  expect(await phone.uses()).toEqual([]);
  await press(page, say("Restore this wallet"));
  const payAgain = say("Pay {amount}", { amount: "2.00 USDM" });
  await ready(page, payAgain);
  await inspect(page, "restored");
  await page.reload();
  await press(page, payAgain);
  await press(page, say("Confirm"));
  for (const each of [page, till])
    await each.getByRole("heading", { name: `${say("Paid")} 36.00 MXN 2.00 USDM` }).waitFor();
  expect(await phone.uses()).toEqual([3]);
  await till.close();
  return { page, address, phrase: words.join(" ") };
}
