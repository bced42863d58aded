// Takes a chain through every bad day of both stages, for the tests of one file.

import { type AssetAmount, allLoans, Mars } from "mars-sdk";
import type { Locator, Page } from "playwright-core";
import { afterAll, assert, beforeAll, beforeEach, describe, expect } from "vitest";

import { Chain } from "../chain";
import { start } from "../processes";
import { Stage } from "../stage";
import { assetsAt, type Books, DAYS, type Day } from "./days";
import { Production } from "./production";

const LIQUIDATION_THRESHOLD = 0.8;

// The hooks of `onBadDays` set these, so read them only in a test or a later hook.
export let production: Production;
export let stage: Stage;
export let mars: Mars;
export let books: Books;

/** Declares the tests of `testDay` for every bad day, and those of `testStage` for a calm day of each stage. */
export function onBadDays(
  testDay: (number: 1 | 2, day: Day) => void,
  testStage?: (number: 1 | 2) => void,
): void {
  let chain: Chain;

  beforeAll(async () => {
    chain = await Chain.start();
    production = await Production.on(chain);
    const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
    stage = await Stage.of(chain, url, app);
  });
  afterAll(() => (stage ? stage.end() : chain.stop()));

  describe.each([1, 2] as const)("stage %i", (number) => {
    beforeAll(async () => {
      const revert = await production.snapshot();
      await production.enter(number);
      mars = new Mars(await chain.network());
      return revert;
    });

    testStage?.(number);

    describe.each(DAYS[number])("$name", (day) => {
      startFrom(day);
      testDay(number, day);
    });
  });
}

/** Starts each test of a group from the same block of this day. */
function startFrom(day: Day): void {
  beforeAll(async () => {
    const revert = await production.snapshot();
    await day.begin?.(production);
    await production.mineAfter(day.silence);
    return revert;
  });

  beforeEach(async () => {
    const revert = await production.snapshot();
    // A client that has seen a later block would wait for it.
    mars = new Mars(await production.chain.network());
    books = await readBooks();
    return async () => {
      await stage.closePages();
      await revert();
      expect(stage.faults.splice(0)).toEqual([]);
    };
  });
}

/** From the bank and the token, because the clients ask the treasury. */
async function readBooks(): Promise<Books> {
  const held = async (symbol: string) => whole(await mars.balance(mars.network.address("treasury"), symbol));
  const { total_supply } = await mars.query(mars.network.query("usdm", { token_info: {} }));
  return { USDC: await held("USDC"), BTC: await held("BTC"), supply: Number(total_supply) / 1e6 };
}

export const whole = ({ asset, amount }: AssetAmount): number => Number(amount) / 10 ** asset.decimals;

export const open = (path: string) => stage.open(path, { width: 360 });

export async function photograph(page: Page, number: 1 | 2, day: Day, name: string): Promise<void> {
  const folder = process.env.SCREENSHOTS;
  if (folder)
    await page.screenshot({
      path: `${folder}/${number}-${day.name.replaceAll(" ", "-")}-${name}.png`,
      fullPage: true,
    });
}

export function backing(day: Day): { dollars: number; coverage: number } {
  const dollars = assetsAt(books, day.prices);
  return { dollars, coverage: Math.floor((dollars / books.supply) * 10_000) };
}

export async function theLoan(day: Day) {
  const [owed] = (await mars.query(allLoans(mars.network, production.maturity))).loans;
  assert(owed);
  const liquidationPrice = Number(owed.due) / 1e6 / LIQUIDATION_THRESHOLD;
  const health = Math.floor((day.prices.BTC / liquidationPrice) * 10_000);
  return { owed, liquidationPrice, health, risk: day.risk };
}

/** Waits for a text, and returns the number in its first group. */
export async function figure(within: Locator, pattern: RegExp): Promise<number> {
  await expect.poll(() => within.innerText()).toMatch(pattern);
  return Number(pattern.exec(await within.innerText())?.[1]?.replaceAll(",", ""));
}
