// What a person does on a page, by the texts on it.

import type { Page } from "playwright-core";

/** Chooses the asset of a field from the list. */
export async function pick(page: Page, label: string, asset: string): Promise<void> {
  await page.getByLabel(`${label}: asset`).click();
  await page.getByRole("searchbox").fill(asset);
  await page.locator(".assets b").getByText(asset, { exact: true }).click();
}

/** Enters an amount, after choosing the asset. */
export async function type(page: Page, label: string, amount: string, asset?: string): Promise<void> {
  if (asset !== undefined) await pick(page, label, asset);
  await page.getByLabel(label, { exact: true }).fill(amount);
}

/** Clicks a button once it is enabled. */
export const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).click();

/** Clicks a button, and confirms its review. */
export async function sign(page: Page, name: string | RegExp): Promise<void> {
  await press(page, name);
  await press(page, "Confirm");
}

/** Opens a page that is listed under More. */
export async function openMore(page: Page, name: string): Promise<void> {
  await press(page, "More");
  await page.getByRole("dialog").getByText(name, { exact: true }).click();
}

/** Waits for a visible text anywhere on the page. */
export async function sees(page: Page, words: string | RegExp): Promise<void> {
  try {
    await page.getByText(words).filter({ visible: true }).first().waitFor();
  } catch (cause) {
    throw new Error(`The page does not show "${words}":\n${await page.locator("main").innerText()}`, {
      cause,
    });
  }
}

/** Waits until a transaction is at this step. `sees` cannot tell, because the page lists all steps from the start. */
export const atStep = (page: Page, step: string): Promise<void> =>
  page.locator("[aria-current=step]").filter({ hasText: step }).waitFor();

/** Returns to a page that the phone has kept frozen for a day. */
export async function wakeNextDay(page: Page): Promise<void> {
  await page.evaluate(() => {
    const now = Date.now;
    Date.now = () => now() + 86_400_000;
    document.dispatchEvent(new Event("visibilitychange"));
  });
}
