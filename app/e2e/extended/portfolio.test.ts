// What Portfolio shows as time passes.

import { expect, test } from "vitest";
import { violations } from "../accessibility";
import { sees, wakeNextDay } from "../act";
import { holdCalls } from "../hold";
import { BORROWER, borrow } from "../loan";
import { staged } from "../stage";

const stage = staged();
const marsd = (line: string) => stage().chain.marsd(...line.split(" "));

async function pass(seconds: number, report?: string): Promise<void> {
  await stage().chain.dev("increaseTime", { seconds });
  await stage().chain.dev("mine", { blocks: 1 });
  if (report) await marsd(`tx oracle feed ${report} --from feeder1 --from feeder2 --from feeder3 --yes`);
}

test("a borrower is warned at the first report of a crash, stays warned, and learns of the liquidation", async () => {
  const date = await borrow(stage().chain);
  const page = await stage().open("/portfolio", BORROWER);
  await sees(page, /Health 1\.[34]\d/);
  await pass(5, "BTC=40000");
  await sees(page, /Health 0\.9\d/);
  await sees(page, "BTC was last reported below your liquidation price.");
  await pass(130);
  await sees(page, "Last price of BTC");
  expect(await page.locator(".loan").innerText()).toMatch(/Health 0\.9.*below your liquidation price/s);

  // The speed limit catches up.
  for (let round = 0; round < 15; round++) await pass(100, "BTC=40000");
  await marsd(`tx notes liquidate ${date} BTC 2000USDM --borrower trader --from minter --yes`);
  await page.reload();
  const told = /^Your loan was liquidated: 0\.04\d+ BTC of your collateral repaid 1,7[\d.]+ USDM$/;
  for (const place of [".loans", ".feed"]) await page.locator(place).getByText(told).waitFor();
  expect(await violations(page)).toEqual([]);
});

test("a page that wakes after a day calls its figures old until it has read them again", async () => {
  const page = await stage().open("/portfolio");
  await sees(page, "Your portfolio is worth");
  const release = await holdCalls(page, stage().chain.rpc, "abci_query");
  await wakeNextDay(page);
  const notice = page.getByText("The figures may be out of date.");
  await notice.waitFor();
  await page.getByText("just now").waitFor();
  expect(await notice.isVisible()).toBe(true);
  release();
  await notice.waitFor({ state: "detached" });
});
