// The first steps with a passkey wallet, on a page of `openPhone`.

import type { Page } from "playwright-core";
import { press } from "./act";

export async function connect(page: Page, way: string): Promise<void> {
  await page.getByRole("banner").getByRole("button", { name: "Connect wallet" }).click();
  await press(page, way);
}

/** Leaves the account's dialog open, and returns its address. */
export async function createWallet(page: Page): Promise<string> {
  await connect(page, "Create a wallet");
  await press(page, /^Wallet [0-9A-F]{6}/);
  return page.getByRole("dialog").locator(".address").innerText();
}

export const opens = (page: Page, address: string) =>
  page
    .getByRole("banner")
    .getByText(`…${address.slice(-5)}`)
    .waitFor({ state: "attached" });

/** Until a reload, the phone creates passkeys but finds none. */
export const hidePasskeys = (page: Page) =>
  page.evaluate(() => {
    navigator.credentials.get = () => Promise.reject(new DOMException("", "NotAllowedError"));
  });
