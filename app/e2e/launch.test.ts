// The launch, with the terms of deploy/local.toml.

import { test } from "vitest";
import { openMore, press, sees, sign, type } from "./act";
import { staged } from "./stage";

const HOUR = 3_600;
const DAY = 24 * HOUR;

const stage = staged();

test("a deposit becomes USDM and vesting XMS, which another account can take over", async () => {
  const { chain } = stage();
  await chain.advance(60);
  const page = await stage().open("/launch?pay=200000USDC");
  await sees(page, /days?, \d+ hours? left to deposit/);
  await sign(page, "Deposit 200,000 USDC");
  await sees(page, "You deposited 200,000 USDC.");
  await chain.advance(3 * DAY);
  await press(page, /^Launch with [\d,]+ USDM$/);
  await sees(page, /^Launched with [\d,]+ USDM$/);
  await sign(page, "Claim");
  await sees(page, /You claimed [\d,.]+ USDM/);

  await openMore(page, "Vesting");
  await page.getByText("Hand it over to another account").click();
  await type(page, "Recipient address", await chain.addressOf("trader"));
  await sign(page, "Offer");
  await sees(page, "You offered all of it to");

  const other = await stage().open("/vesting", { wallet: { account: "trader" } });
  await sees(other, "You have no vesting XMS");
  await other.getByText("Accept the vesting XMS of another account").click();
  await type(other, "Address of the other account", await chain.addressOf("minter"));
  await sign(other, /^Accept [\d,.]+ XMS$/);
  await sees(other, /XMS can be claimed now/);
  await sees(page, "You have no vesting XMS");
});

test("buyers of the sale get its XMS over time, once somebody finished it", async () => {
  const { chain } = stage();
  await chain.advance(60);
  const page = await stage().open("/sale?pay=1000USDC");
  await sees(page, "1 XMS costs 0.20 USDC for everyone.");
  await sign(page, "Pay 1,000 USDC");
  await sees(page, "You deposited 1,000 USDC.");
  await chain.advance(DAY);
  await press(page, "Finish the sale");
  await sees(page, "5,000 XMS were sold");
  await sign(page, "Claim");
  await sees(page, /You (claimed|received) [\d,.]+ XMS/);
});

test("a sale waits while its coin is paused, until a buyer cancels it and takes a refund", async () => {
  const { chain } = stage();
  await chain.advance(60);
  await chain.marsd(..."tx sale buy 1000USDC --from minter --yes".split(" "));
  await chain.marsd(..."tx treasury pause USDC --from guardian --yes".split(" "));
  await chain.advance(DAY);
  const page = await stage().open("/sale");
  await sees(page, "The sale waits, because Mars has paused USDC.");
  await sees(page, "If it is still paused on");
  await chain.advance(3 * DAY);
  await press(page, "Cancel the sale");
  await sees(page, "The sale was cancelled");
  await sign(page, "Claim");
  await sees(page, "You claimed a refund of 1,000 USDC");
});

test("a pool whose swaps are paused takes no deposit", async () => {
  await stage().chain.marsd(..."tx swap pause swap:2 --from guardian --yes".split(" "));
  const page = await stage().open("/pools/2?pay=100USDC");
  await sees(page, "swaps and deposits in pool 2");
  await sees(page, "This is paused.");
});

test("liquidity is provided and staked at once, and earns XMS; so do trades", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "5000USDC", "--from", "minter", "--yes");
  const page = await stage().open("/pools/2");
  await type(page, "You pay", "2000", "USDM");
  await sign(page, /^Provide and stake 2,000 USDM/);
  await sees(page, /You staked [\d,.]+ LP tokens of pool 2/);
  await page.goto(`${stage().url}/swap?way=swap`);
  await type(page, "You pay", "1000", "USDM");
  await sign(page, "Swap 1,000 USDM");
  await sees(page, /You swapped 1,000 USDM/);

  await chain.advance(DAY);
  await openMore(page, "Rewards");
  await sign(page, /^Collect [\d,.]+ XMS$/);
  await sees(page, /You collected rewards of [\d,.]+ XMS/);
  await sign(page, /^Claim [\d,.]+ XMS$/);
  await sees(page, /XMS, claimed/);
});
