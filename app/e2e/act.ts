// What a person does on a page, by the texts on it.

import type { Page } from "playwright-core";
import { expect } from "vitest";

/** Enters an amount, after choosing the asset. */
export async function type(page: Page, label: string, amount: string, asset?: string): Promise<void> {
  if (asset !== undefined) await page.getByLabel(`${label}: asset`).selectOption({ label: asset });
  await page.getByLabel(label, { exact: true }).fill(amount);
}

/** Clicks a button once it is enabled. */
export const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).click();

/** Waits for a text anywhere on the page. */
export async function sees(page: Page, words: string | RegExp): Promise<void> {
  try {
    await page.getByText(words).first().waitFor();
  } catch {
    expect(await page.locator("main").innerText()).toMatch(words);
  }
}
