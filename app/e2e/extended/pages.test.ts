// What all pages have in common: accessibility, layout, navigation, language and loading.

import type { Page } from "playwright-core";
import { expect, test } from "vitest";

import { violations } from "../accessibility";
import { press, sees } from "../act";
import { speaker } from "../languages";
import { PAGES } from "../pages";
import { staged, type Visitor } from "../stage";

const stage = staged();

/** Goes from page to page, as links do. */
async function visitAll(options: Visitor, check: (page: Page) => Promise<void>): Promise<void> {
  const page = await stage().open("/", options);
  for (const [path, words] of Object.entries(PAGES)) {
    await page.evaluate((next) => history.pushState(null, "", next), path);
    await sees(page, words);
    // The words may also be in the navigation, while the page is still loading.
    await page.locator("h1").first().waitFor();
    expect(await violations(page), path).toEqual([]);
    await check(page);
  }
}

test("every page is accessible", () => visitAll({}, async () => {}));

test("every page is accessible in dark mode, and fits on a phone", () =>
  visitAll({ theme: "dark", width: 360 }, async (page) => {
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    expect(width, page.url()).toBeLessThanOrEqual(360);
  }));

test("the asset list, the review and the list of pages are accessible", async () => {
  const page = await stage().open("/mint?pay=5USDC", { width: 360 });
  for (const name of [/^You pay: asset/, "Mint 5 USDM", "More"]) {
    await press(page, name);
    if (name === "More") await sees(page, "Proposals and votes");
    expect(await violations(page)).toEqual([]);
    await press(page, "Close");
  }
});

test("links lead to the top of a page, and the way back to where one was", async () => {
  const page = await stage().open("/treasury", { width: 360 });
  await sees(page, PAGES["/treasury"]);
  // The chart loads last, and moves what is below it.
  await sees(page, "Show as a table");
  const position = () => page.evaluate(() => scrollY);
  const link = page.getByRole("link", { name: "Activity" });
  await link.scrollIntoViewIfNeeded();
  const before = await position();
  expect(before).toBeGreaterThan(100);
  await link.click();
  await page.getByRole("heading", { name: "Activity" }).waitFor();
  expect(await position()).toBe(0);
  await page.goBack();
  await expect.poll(position).toBe(before);
});

test("the browser's language is used, and can be changed", async () => {
  const page = await stage().open("/mint?pay=4.5USDC", { locale: "es-ES" });
  await sees(page, "Emitir 4,5 USDM");
  await sees(page, "Traducción automática");
  await page.getByLabel("Idioma").selectOption("中文");
  await sees(page, "机器翻译");
  expect(await page.locator("html").getAttribute("lang")).toBe("zh");
});

test("a part or a page whose script cannot be loaded says so, and the rest still works", async () => {
  const prepare = async (page: Page) =>
    void (await page.route(/assets\/(stake|redemption-limits)-/, (route) => route.abort()));
  const page = await stage().open("/mint?way=redeem", { wallet: null, prepare });
  await sees(page, "Reload the page");
  await sees(page, "You pay");
  await page.getByRole("link", { name: "Stake", exact: true }).click();
  await page.locator("main form").waitFor({ state: "detached" });
  await sees(page, "Reload the page");
  await press(page, "More");
  await page.getByRole("dialog").getByRole("link", { name: "Treasury" }).click();
  await sees(page, PAGES["/treasury"]);
  stage().faults.length = 0;
});

test("the trade form is centered under its tabs, with its notes below", async () => {
  const page = await stage().open("/mint?pay=100USDC");
  await sees(page, "Mint 100 USDM");
  const box = (part: string): Promise<DOMRect> =>
    page.locator(`main ${part}`).evaluate((element) => element.getBoundingClientRect().toJSON());
  const [tabs, form, notes] = [await box(".lead .tabs"), await box("form"), await box(".limits")];
  expect(form.left + form.right).toBe(1280);
  expect([tabs.left, notes.left]).toEqual([form.left, form.left]);
  expect(notes.top).toBeGreaterThan(form.bottom);
});

test("a page waits for its part of the catalog, and is in English if that cannot be loaded", async () => {
  const say = speaker("es");
  for (const loads of [true, false]) {
    const page = await stage().open("/", { locale: "es-MX", wallet: null });
    await sees(page, say("The code has not been audited."));
    // The script does not wait for the part to be fetched, and so arrives first.
    const script = page.waitForResponse(/assets\/stake-/);
    await page.route("**/es-3-*.json", async (route) => {
      await script;
      await (loads ? route.continue() : route.fulfill({ body: "not JSON" }));
    });
    await page.getByRole("link", { name: say("Earn and vote") }).click();
    await sees(page, loads ? say("Total staked") : "Total staked");
  }
});

test("only a demo says that it is one", async () => {
  const file = await stage().chain.network();
  for (const demo of [true, false]) {
    const json = { ...file, mars: { ...file.mars, demo } };
    const page = await stage().open("/stake", {
      prepare: async (page) => void (await page.route("**/network.json", (route) => route.fulfill({ json }))),
    });
    await sees(page, "Total staked");
    expect(await page.getByText("Demo: play money").isVisible()).toBe(demo);
    expect(await violations(page)).toEqual([]);
  }
});
