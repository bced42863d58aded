// On bad days of both stages, the web app, marsd and mars-sdk show the same true figures, and pay what they previewed.

import { readFile } from "node:fs/promises";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import type { AssetAmount, AssetId } from "mars-sdk";
import {
  collateralTerms,
  loanHealth,
  oraclePrices,
  PoorPrice,
  parseUnits,
  quoteTrade,
  treasuryRefusal,
} from "mars-sdk";
import { Sender } from "mars-sdk/signing";
import type { Locator } from "playwright-core";
import { assert, beforeAll, expect, test } from "vitest";

import { press, sees, type } from "./act";
import { type Day, exitRate } from "./bad-days/days";
import {
  backing,
  books,
  figure,
  mars,
  onBadDays,
  open,
  photograph,
  production,
  stage,
  theLoan,
  whole,
} from "./bad-days/scene";
import { repository } from "./processes";

/** In USDM: twice what the pool holds. */
const SALE = 1_000_000;
/** In USDC: the pool would fill it at a loss of 3%. */
const PURCHASE = 440_000;

/** Whole tokens by symbol. */
type Tokens = Record<string, number>;
type Paid = { asset: AssetId; amount: string };
type TradePreview = {
  expected: { quote: { way: string; gets: Paid[]; gets_value: string; warnings: string[] } };
};
type ExitPreview = { expected: { receipt: { paid: Paid[] }; worth: string; warnings: string[] } };

let wallet: DirectSecp256k1HdWallet;
let holder: string;

onBadDays(testDay, testStage);

beforeAll(async () => {
  const accounts = await readFile(`${repository}packages/marsd/assets/accounts`, "utf8");
  wallet = await DirectSecp256k1HdWallet.fromMnemonic(/^mnemonic (.+)/m.exec(accounts)?.[1] ?? "", {
    prefix: "mars",
  });
  holder = await production.chain.addressOf("minter");
});

function testStage(number: 1 | 2): void {
  if (number === 1)
    test("the package and the app show the reserve's limits, and the wait that they cause", async () => {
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
}

function testDay(number: 1 | 2, day: Day): void {
  test("backing is valued at the last reports", async () => {
    const { dollars, coverage } = backing(day);
    const value = Math.round(dollars * 1e6);
    const { status } = day;
    expect(await mars.backing()).toMatchObject({ value: BigInt(value), coverage: BigInt(coverage), status });
    expect(await production.marsd("query treasury solvency")).toMatchObject({
      backing: { value: String(value), coverage: String(coverage), status },
    });
  });

  test("a loan's health follows the last report", async () => {
    const { network } = mars;
    const [date, btc] = [production.maturity, network.asset("BTC")];
    const { owed, health, risk } = await theLoan(day);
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
    await photograph(page, number, day, "trade");
    await press(page, "Cash out 1,000,000 USDM");
    const review = page.getByRole("dialog");
    expect(await figure(review, /Fee and shortfall\s*<?\s*\$([\d,.]+)/)).toBeCloseTo(
      SALE - Number(getsValue) / 1e6,
      1,
    );
    expect(await review.locator(".note").isVisible()).toBe(day.warnings.length > 0);
    await expectProceeds(review, gets);
    const paid = await received(async () => {
      await press(page, "Confirm");
      await sees(page, "You cashed out 1,000,000 USDM");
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
    const request = { pay, amount, get: network.asset("USDM"), maxLoss: 10_000n };
    const comparison = await quoteTrade(mars, network, request);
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

const tokens = (amounts: AssetAmount[]): Tokens =>
  Object.fromEntries(amounts.map((each) => [each.asset.symbol, whole(each)]));

const tokensInJson = (amounts: Paid[]): Tokens =>
  tokens(
    amounts.map(({ asset, amount }) => ({ asset: mars.network.assetOf(asset), amount: BigInt(amount) })),
  );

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

async function expectProceeds(review: Locator, gets: AssetAmount[]): Promise<void> {
  for (const [symbol, amount] of Object.entries(tokens(gets)))
    expect(await figure(review, new RegExp(`You get.*?([\\d,.]+)\\s*${symbol}`, "s"))).toBe(amount);
}
