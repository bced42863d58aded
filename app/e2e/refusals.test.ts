// What stands in the way, in words, whenever it appears.

import { expect, test } from "vitest";
import { atStep, sees, sign } from "./act";
import { staged } from "./stage";

const stage = staged();

test("without a current price nothing is minted, until the feeders report again", async () => {
  const { chain } = stage();
  const page = await stage().open("/mint?way=mint&pay=1BTC");
  await page.getByRole("button", { name: /^Mint [\d,.]+ USDM$/ }).waitFor();
  await chain.dev("increaseTime", { seconds: 600 });
  await sees(page, "The oracle lacks a price that this needs.");
  await chain.feed();
  await page.getByRole("button", { name: /^Mint [\d,.]+ USDM$/ }).waitFor();
});

test("a price that moves while the wallet is open stops the swap", async () => {
  const { chain } = stage();
  // Slow enough that the app simulates again.
  const page = await stage().open("/swap?pay=1000USDC&get=XMS", { wallet: { slow: 4_000, reading: true } });
  await sign(page, "Swap 1,000 USDC");
  await atStep(page, "Confirm in your wallet");
  await chain.marsd(
    "tx",
    "swap",
    "sell",
    "200000USDC",
    "XMS",
    "--max-impact",
    "50",
    "--from",
    "trader",
    "--yes",
  );
  await page.evaluate("window.script.reading = false");
  await sees(page, "The price has moved.");
});

test("a reload while the wallet is open sends nothing", async () => {
  const page = await stage().open("/mint?pay=100USDC", { wallet: { reading: true } });
  await sign(page, "Mint 100 USDM");
  await atStep(page, "Confirm in your wallet");
  await page.reload();
  await page.getByRole("button", { name: "Mint 100 USDM" }).click({ trial: true });
  expect(await page.evaluate(() => Object.values(localStorage).join())).not.toContain('"signed"');
});

test("whoever redeems behind a queue joins it", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "20000USDC", "--from", "minter", "--yes");
  await chain.marsd("tx", "treasury", "mint", "20000USDC", "--from", "trader", "--yes");
  await chain.advance(400);
  const first = await stage().open("/mint?way=redeem&pay=15000", { wallet: { account: "trader" } });
  await sign(first, /^Redeem [\d,]+ now, queue [\d,]+$/);
  await sees(first, "are next.");
  const page = await stage().open("/mint?way=redeem&pay=100");
  await sign(page, "Queue 100 USDM");
  await sees(page, "are second in line.");
});
