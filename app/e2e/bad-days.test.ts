// On bad days of both stages, the web app, marsd and mars-sdk show the same true figures, and pay what they previewed.

import { readFile } from "node:fs/promises";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import type { AssetAmount, AssetId } from "mars-sdk";
import {
  allLoans,
  collateralTerms,
  loanHealth,
  Mars,
  oraclePrices,
  PoorPrice,
  parseUnits,
  quoteTrade,
  treasuryRefusal,
} from "mars-sdk";
import { Sender } from "mars-sdk/signing";
import type { Locator, Page } from "playwright-core";
import { afterAll, assert, beforeAll, beforeEach, describe, expect, test } from "vitest";

import { press, sees, type } from "./act";
import { assetsAt, type Books, DAYS, type Day, exitRate } from "./bad-days/days";
import { Production } from "./bad-days/production";
import { Chain } from "./chain";
import { repository, start } from "./processes";
import { Stage } from "./stage";

/** In USDM: twice what the pool holds. */
const SALE = 1_000_000;
/** In USDC: the pool would fill it at a loss of 3%. */
const PURCHASE = 440_000;
const LIQUIDATION_THRESHOLD = 0.8;

/** Whole tokens by symbol. */
type Tokens = Record<string, number>;
type Paid = { asset: AssetId; amount: string };
type TradePreview = {
  expected: { quote: { way: string; gets: Paid[]; gets_value: string; warnings: string[] } };
};
type ExitPreview = { expected: { receipt: { paid: Paid[] }; worth: string; warnings: string[] } };

let chain: Chain;
let production: Production;
let stage: Stage;
let wallet: DirectSecp256k1HdWallet;
let holder: string;
let mars: Mars;

beforeAll(async () => {
  chain = await Chain.start();
  production = await Production.on(chain);
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
  stage = await Stage.of(chain, url, app);
  const accounts = await readFile(`${repository}packages/marsd/assets/accounts`, "utf8");
  wallet = await DirectSecp256k1HdWallet.fromMnemonic(/^mnemonic (.+)/m.exec(accounts)?.[1] ?? "", {
    prefix: "mars",
  });
  holder = await chain.addressOf("minter");
});
afterAll(() => (stage ? stage.end() : chain.stop()));

describe.each([1, 2] as const)("stage %i", (number) => {
  beforeAll(async () => {
    const revert = await production.snapshot();
    await production.enter(number);
    return revert;
  });

  if (number === 1)
    test("the package and the app show the reserve's limits, and the wait that they cause", async () => {
      mars = new Mars(await chain.network());
      const perDay = mars.network.amount("100000 XMS");
      expect(await mars.reserveLimits()).toEqual({ perDay, left: perDay, perUsdm: parseUnits("0.6", 18) });
      // At $0.25, the limit pays about 25,000 USDM at once, and as much each day.
      const page = await stage.open("/swap?pay=290000USDM&get=XMS&way=redeem");
      await sees(page, "100,000 XMS a day");
      await sees(page, "a new claim would wait at least 10 days");
      await stage.closePages();
    });

  test("only a measured price gives a mint slippage, and BTC at its cap is not accepted", async () => {
    const page = await stage.open("/mint?pay=1000USDC&way=mint");
    await sees(page, /Mint [\d,.]+ USDM/);
    expect(await page.getByText(/^(Slippage tolerance|Minimum received)$/).count()).toBe(
      number === 1 ? 0 : 2,
    );
    const treasury = await stage.open("/treasury");
    for (const name of [/^USDC .* Yes$/, /^BTC .* No$/]) await treasury.getByRole("row", { name }).waitFor();
    await stage.closePages();
  });

  describe.each(DAYS[number])("$name", (day) => testDay(number, day));
});

/** How the first page states the backing, and what a USDM pays. */
const CARD = {
  1: { assets: /([\d,]+) USDC for/, rate: /1 USDM pays ([\d.]+) USDC\n/ },
  2: { assets: /\$([\d,]+) of assets/, rate: /1 USDM pays \$([\d.]+)/ },
};

function testDay(number: 1 | 2, day: Day): void {
  let books: Books;

  beforeAll(async () => {
    const revert = await production.snapshot();
    await day.begin?.(production);
    await production.mineAfter(day.silence);
    return revert;
  });

  beforeEach(async () => {
    const revert = await production.snapshot();
    // A client that has seen a later block would wait for it.
    mars = new Mars(await chain.network());
    books = await readBooks();
    return async () => {
      await stage.closePages();
      await revert();
      expect(stage.faults.splice(0)).toEqual([]);
    };
  });

  const open = (path: string) => stage.open(path, { width: 360 });

  async function photograph(page: Page, name: string): Promise<void> {
    const folder = process.env.SCREENSHOTS;
    if (folder)
      await page.screenshot({
        path: `${folder}/${number}-${day.name.replaceAll(" ", "-")}-${name}.png`,
        fullPage: true,
      });
  }

  function backing(): { dollars: number; coverage: number } {
    const dollars = assetsAt(books, day.prices);
    return { dollars, coverage: Math.floor((dollars / books.supply) * 10_000) };
  }

  test("backing is valued at the last reports", async () => {
    const { dollars, coverage } = backing();
    const value = Math.round(dollars * 1e6);
    const { status } = day;
    expect(await mars.backing()).toMatchObject({ value: BigInt(value), coverage: BigInt(coverage), status });
    expect(await production.marsd("query treasury solvency")).toMatchObject({
      backing: { value: String(value), coverage: String(coverage), status },
    });
  });

  test("the first page shows that backing", { tags: "extended" }, async () => {
    const { dollars, coverage } = backing();
    const page = await stage.open("/", { wallet: null, width: 360 });
    const card = page.locator(".backing");
    expect(await figure(card, CARD[number].assets)).toBe(Math.round(dollars));
    await photograph(page, "first");
    expect(await figure(card, /USDM: ([\d.]+)/)).toBe(coverage / 100);
    expect(Math.abs((await figure(card, CARD[number].rate)) - exitRate(day, books))).toBeLessThan(0.0002);
    if (number === 1) expect(await card.innerText()).not.toMatch(/Stablecoins| ago|not current/);
    else
      expect(await card.innerText()).toMatch(
        day.warnings.includes("stale") ? /\d at the last prices/ : /\d now/,
      );
    expect(await card.getByRole("link", { name: "Exit to the assets" }).isVisible()).toBe(day.alarming);
    if (day.followsUsdc) await sees(page, "USDM follows USDC");
  });

  if (day.followsUsdc)
    test("the till warns that USDM follows USDC", { tags: "extended" }, async () => {
      const page = await open("/till");
      await type(page, "Name of a new shop", "Mars Cafe");
      await press(page, "Open the shop");
      await sees(page, "Check the price of USDC before you charge");
      await photograph(page, "till");
    });

  async function theLoan() {
    const [owed] = (await mars.query(allLoans(mars.network, production.maturity))).loans;
    assert(owed);
    const liquidationPrice = Number(owed.due) / 1e6 / LIQUIDATION_THRESHOLD;
    const health = Math.floor((day.prices.BTC / liquidationPrice) * 10_000);
    return { owed, liquidationPrice, health, risk: day.risk };
  }

  test("a loan's health follows the last report", async () => {
    const { network } = mars;
    const [date, btc] = [production.maturity, network.asset("BTC")];
    const { owed, health, risk } = await theLoan();
    const [entry] = (await mars.query(network.query("fixed-income", { collateral: {} }))).collateral;
    const market = await mars.query(network.query("fixed-income", { date: { date } }));
    const terms = entry && collateralTerms(market.terms, entry);
    assert(terms);

    const prices = await oraclePrices(mars, network, [btc]);
    expect(loanHealth(prices, btc, terms, owed.loan)).toMatchObject({ health: BigInt(health), risk });
    expect(await production.marsd(`query notes loans ${date}`)).toMatchObject({
      loans: [{ health: { health: String(health), risk } }],
    });
  });

  test("the app shows that health", { tags: "extended" }, async () => {
    const { liquidationPrice, health, risk } = await theLoan();
    const page = await open("/notes");
    for (const name of ["Loans", "Wallet"]) {
      if (name === "Wallet") await page.getByRole("navigation").getByRole("link", { name }).click();
      await sees(page, name === "Loans" ? "Lend and borrow" : "Your history");
      const card = page.locator(".loan");
      expect(await figure(card, /Health ([\d.]+)/)).toBe(Math.floor(health / 100) / 100);
      expect(await figure(card, /liquidation price\s*\$([\d,.]+)/)).toBeCloseTo(liquidationPrice, -1);
      expect(await card.locator(".badge.for").isVisible()).toBe(risk === "safe");
      expect(await card.locator(".note").isVisible()).toBe(risk !== "safe");
      await photograph(page, name.toLowerCase());
    }
    if (day.alarming) await page.getByRole("link", { name: "Preview an exit" }).waitFor();
  });

  test("mars-sdk sells through the exit, and values what it pays", async () => {
    const quote = await mars.trade(`${SALE} USDM`, "USDC");
    expect(quote).toMatchObject({ way: "exit", warnings: day.warnings });
    const sender = await Sender.of(mars, wallet);
    const paid = await received(() => sender.send(quote));
    expect(paid).toEqual(tokens(quote.gets));
    const worth = Object.entries(day.prices).reduce(
      (sum, [symbol, price]) => sum + (paid[symbol] ?? 0) * price,
      0,
    );
    expect(Number(quote.getsValue) / 1e6).toBeCloseTo(worth, 2);
    expect(worth / SALE).toBeCloseTo(exitRate(day, books), 4);
  });

  test("marsd previews and pays the same exit", async () => {
    const { gets, getsValue, warnings } = await mars.exit(`${SALE} USDM`);
    const sale = `trade ${SALE}USDM USDC`;
    const { quote } = (await production.tx<TradePreview>(`${sale} --dry-run`)).expected;
    const exit = (await production.tx<ExitPreview>(`treasury exit ${SALE}USDM --dry-run`)).expected;
    expect(quote).toMatchObject({ way: "exit", gets_value: String(getsValue), warnings });
    expect(exit).toMatchObject({ receipt: { paid: quote.gets }, worth: String(getsValue), warnings });
    expect(tokensInJson(quote.gets)).toEqual(tokens(gets));
    expect(await received(() => production.tx(sale))).toEqual(tokens(gets));
  });

  test("the app previews and pays the same exit", async () => {
    const { gets, getsValue } = await mars.exit(`${SALE} USDM`);
    const page = await open("/swap?pay=USDM&get=USDC");
    await type(page, "You pay", String(SALE));
    await sees(page, "Fee and shortfall");
    await sees(page, number === 1 ? "does not make up the difference" : "at most 0.6 XMS per USDM");
    await photograph(page, "trade");
    await press(page, "Exit 1,000,000 USDM");
    const review = page.getByRole("dialog");
    expect(await figure(review, /Fee and shortfall\s*<?\s*\$([\d,.]+)/)).toBeCloseTo(
      SALE - Number(getsValue) / 1e6,
      1,
    );
    expect(await review.locator(".note").isVisible()).toBe(day.warnings.length > 0);
    await expectProceeds(review, gets);
    const paid = await received(async () => {
      await press(page, "Confirm");
      await sees(page, "You exchanged 1,000,000 USDM");
    });
    expect(paid).toEqual(tokens(gets));
  });

  test("a buyer gets one quote, and no poor swap while the treasury refuses", async () => {
    const { purchase } = day;
    const { network } = mars;
    const command = `trade ${PURCHASE}USDC USDM`;
    const page = await open(`/mint?pay=${PURCHASE}USDC&get=USDM`);
    if ("way" in purchase) {
      const { way, gets } = await mars.trade(`${PURCHASE} USDC`, "USDM");
      const { quote } = (await production.tx<TradePreview>(`${command} --dry-run`)).expected;
      expect([way, quote.way]).toEqual([purchase.way, purchase.way]);
      expect(tokensInJson(quote.gets)).toEqual(tokens(gets));
      expect(tokens(gets).USDM).toBeGreaterThanOrEqual(PURCHASE * day.prices.USDC);
      await press(page, new RegExp(`^${way} 440,000`, "i"));
      await expectProceeds(page.getByRole("dialog"), gets);
      expect(await received(() => production.tx(command))).toEqual(tokens(gets));
      return;
    }

    const { asset: pay, amount } = network.amount(`${PURCHASE} USDC`);
    const comparison = await quoteTrade(mars, network, { pay, amount, get: network.asset("USDM") });
    const { refusal, fits } = treasuryRefusal(comparison) ?? {};
    expect(refusal?.code).toBe(purchase.refusal);
    // The limit refills by 12 USDM a second.
    expect(fits && whole(fits)).toEqual(purchase.fits && expect.closeTo(purchase.fits, -2));
    await expect(mars.trade(`${PURCHASE} USDC`, "USDM")).rejects.toThrow(
      comparison.best ? PoorPrice : purchase.refusal,
    );
    const refused = production.tx(command);
    await expect(refused).rejects.toMatchObject({
      code: 6,
      stderr: expect.stringContaining(purchase.refusal),
    });
    await sees(page, comparison.best ? "Swap anyway" : /is paused/);
    expect(await page.locator("[type=submit]").isDisabled()).toBe(true);
    if (fits) {
      await expect(refused).rejects.toThrow(Math.floor(whole(fits)).toLocaleString("en-US"));
      expect(await figure(page.locator("main"), /still takes ([\d,.]+) USDC/)).toBeCloseTo(whole(fits), 1);
    }
  });
}

const whole = ({ asset, amount }: AssetAmount): number => Number(amount) / 10 ** asset.decimals;

const tokens = (amounts: AssetAmount[]): Tokens =>
  Object.fromEntries(amounts.map((each) => [each.asset.symbol, whole(each)]));

const tokensInJson = (amounts: Paid[]): Tokens =>
  tokens(
    amounts.map(({ asset, amount }) => ({ asset: mars.network.assetOf(asset), amount: BigInt(amount) })),
  );

/** From the bank and the token, because the clients ask the treasury. */
async function readBooks(): Promise<Books> {
  const held = async (symbol: string) => whole(await mars.balance(mars.network.address("treasury"), symbol));
  const { total_supply } = await mars.query(mars.network.query("usdm", { token_info: {} }));
  return { USDC: await held("USDC"), BTC: await held("BTC"), supply: Number(total_supply) / 1e6 };
}

/** By how much an action raises the holder's balances. */
async function received(act: () => Promise<unknown>): Promise<Tokens> {
  const balances = () =>
    Promise.all(["USDM", "USDC", "BTC", "XMS"].map((symbol) => mars.balance(holder, symbol)));
  const before = await balances();
  await act();
  const changes = (await balances()).map(({ asset, amount }, at) => ({
    asset,
    amount: amount - (before[at]?.amount ?? 0n),
  }));
  return tokens(changes.filter(({ amount }) => amount > 0n));
}

/** Waits for a text, and returns the number in its first group. */
async function figure(within: Locator, pattern: RegExp): Promise<number> {
  await expect.poll(() => within.innerText()).toMatch(pattern);
  return Number(pattern.exec(await within.innerText())?.[1]?.replaceAll(",", ""));
}

async function expectProceeds(review: Locator, gets: AssetAmount[]): Promise<void> {
  for (const [symbol, amount] of Object.entries(tokens(gets)))
    expect(await figure(review, new RegExp(`You get.*?([\\d,.]+)\\s*${symbol}`, "s"))).toBe(amount);
}
