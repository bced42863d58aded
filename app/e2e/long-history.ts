// What a visitor costs a node as the chain ages. CometBFT loads every match of a search, which `total_count` reports.

import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";

import { press, sees } from "./act";
import { staged } from "./stage";

const stage = staged();

const ROUNDS_A_DAY = 4;
const ROUTES = readFileSync(new URL("../src/navigation.ts", import.meta.url), "utf8").matchAll(
  /"(\/[^"*]*)"/g,
);
const PATHS = new Set([...ROUTES].map(([, path = ""]) => path.replace(/:\w+/, "1")));

/** Others trade and mint, which also closes epochs. */
async function passDays(days: number): Promise<void> {
  const { chain } = stage();
  for (let round = 0; round < days * ROUNDS_A_DAY; round++) {
    await chain.dev("mine", { blocks: 20 });
    await chain.advance(86_400 / ROUNDS_A_DAY);
    await chain.marsd("tx", "swap", "sell", "10USDC", "XMS", "--from", "trader", "--yes");
    await chain.marsd("tx", "treasury", "mint", "10USDC", "--from", "trader", "--yes");
  }
}

/** Waits for what a page loads last, and checks that it is still right. */
const FINISH: Record<string, (page: Page) => Promise<void>> = {
  "/": (page) => page.locator(".feed li").first().waitFor(),
  "/portfolio": (page) => sees(page, "You minted 7 USDM"),
  "/activity": (page) => sees(page, "You minted 7 USDM"),
  "/pools": (page) => sees(page, /^\$40$/),
  "/pools/1": async (page) => {
    await sees(page, /^\$40$/);
    await sees(page, "Trades older than 1 day are not shown.");
  },
  "/treasury": async (page) => {
    await press(page, "Supply");
    await page.getByRole("img", { name: "USDM in circulation, and the supply that XMS supports" }).waitFor();
  },
};

/** How many transactions the node reads for a visit to every page. */
async function visitAll(): Promise<number> {
  let read = 0;
  const page = await stage().open("/manual");
  await page.route(`${stage().chain.rpc}/**`, async (route) => {
    if (!route.request().postData()?.includes("_search")) return route.continue();
    const response = await route.fetch();
    for (const { result } of [await response.json()].flat()) read += Number(result?.total_count ?? 0);
    await route.fulfill({ response });
  });
  for (const path of PATHS) {
    await page.goto(new URL(path, stage().url).href);
    await page.locator("h1").first().waitFor();
    await FINISH[path]?.(page);
    await page.waitForLoadState("networkidle");
  }
  await page.unrouteAll({ behavior: "wait" });
  await stage().closePages();
  return read;
}

test("with ten times the history, the pages make the node read about as much", async () => {
  expect([...PATHS]).toEqual(expect.arrayContaining(Object.keys(FINISH)));
  const { chain } = stage();
  await chain.dev("setAutomine", { on: true });
  await chain.marsd("tx", "treasury", "mint", "7USDC", "--from", "minter", "--yes");
  await passDays(2);
  const young = await visitAll();
  await passDays(18);
  const old = await visitAll();
  console.log(`${PATHS.size} pages read ${young} transactions after 2 days, and ${old} after 20.`);
  expect(young).toBeGreaterThan(0);
  expect(old).toBeLessThanOrEqual(1.25 * young);
});
