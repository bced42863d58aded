import type { Page } from "playwright-core";
import { expect } from "vitest";
import { pick, press, sees, sign, type } from "./act";

type AnyChain = {
  marsd(...args: string[]): Promise<string>;
  /** Returns when that much of the chain's time has passed. */
  advance(seconds: number): Promise<void>;
};

/** Mints, swaps, stakes, votes, and executes the proposal, on the mint page of an account with many XMS. */
export async function story(page: Page, chain: AnyChain): Promise<void> {
  await type(page, "You pay", "100", "USDC");
  await sign(page, "Mint 100 USDM");
  await sees(page, "You minted 100 USDM for 100 USDC.");

  await press(page, "Sell USDM");
  await type(page, "You pay", "50", "USDM");
  await pick(page, "You get", "XMS");
  await press(page, /^Swap in the pools/);
  await sign(page, "Swap 50 USDM");
  await sees(page, /You swapped 50 USDM for 19\d\.\d+ XMS/);

  await page.getByRole("link", { name: "Stake", exact: true }).click();
  await type(page, "You stake", "100000000");
  await sign(page, "Stake 100,000,000 XMS");
  await sees(page, "You staked 100,000,000 XMS.");
  // Votes count from the next block.
  await chain.advance(2);

  await page.getByRole("link", { name: "DAO" }).click();
  await page.getByRole("link", { name: "New proposal" }).click();
  await page.getByLabel("Title").fill("Redeem more in a day");
  await page.getByLabel("Description").fill("Half as much again may leave.");
  await press(page, "Change parameters");
  await page.getByLabel("Daily redemption budget by supply").fill("15");
  await sees(page, /To pass, it needs 10\s% of all XMS/);
  await press(page, "Simulate");
  await sees(page, "This would succeed now.");
  await press(page, "Propose");
  await sees(page, "You created proposal 1.");

  await chain.advance(2);
  await page.getByRole("link", { name: "DAO" }).click();
  await page.getByRole("link", { name: "Redeem more in a day" }).click();
  await sees(page, /10\s% → 15\s%/);
  await sign(page, "For");
  await sees(page, "You voted for with 100,000,000 XMS.");
  await chain.advance(15);
  await press(page, "Queue");
  await sees(page, "Proposal 1 was queued");
  await chain.advance(8);
  await press(page, "Execute");
  await sees(page, "You executed proposal 1");

  const config = JSON.parse(await chain.marsd("query", "treasury", "config", "--output", "json"));
  expect(config.params.day_budget.of_user_owned).toBe(1_500);
}
