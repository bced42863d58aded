import type { Page } from "playwright-core";
import { expect } from "vitest";
import { violations } from "./accessibility";

const folder = process.env.SCREENSHOTS;

/** The other languages are only worth their time for pictures. */
export const LOCALES = folder ? ["en-US", "es-MX", "zh-CN"] : ["en-US"];

/** Checks that a phone's screen is accessible and fits, and saves it if SCREENSHOTS names a folder. */
export async function inspectScreen(page: Page, name: string): Promise<void> {
  if (folder) await page.screenshot({ path: `${folder}/${name}.png` });
  expect(await violations(page), name).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBe(360);
}
