import { expect, test } from "vitest";
import { atStep, press, sees, sign, type } from "./act";
import { staged } from "./stage";

const stage = staged();
test("an exact amount to receive can be entered", async () => {
  const page = await stage().open("/mint");
  await type(page, "You get", "250");
  await sign(page, "Mint 250 USDM");
  await sees(page, "You minted 250 USDM for 250 USDC.");
});

test("an exceeded limit is explained before the wallet opens", async () => {
  const page = await stage().open("/mint?way=mint&pay=2000000USDC");
  await sees(page, /Only [\d,.]+ USDM more can be minted today\./);
  expect(await page.locator("[type=submit]").isDisabled()).toBe(true);
});

test("what exceeds the budget waits in the queue and can be cancelled", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "20000USDC", "--from", "minter", "--yes");
  const page = await stage().open("/mint?way=redeem&pay=8000");
  await sign(page, /^Redeem [\d,]+ now, queue [\d,]+/);
  await sees(page, /You redeemed [\d,.]+ USDM for [\d,.]+ XMS/);
  await sees(page, /are next/);
  await sign(page, "Cancel");
  await sees(page, /You took back [\d,.]+ USDM from the queue/);
  await sees(page, "The queue is empty");
});

test("an exit pays a share of every asset", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "1000USDC", "--from", "minter", "--yes");
  const page = await stage().open("/mint?way=exit&pay=1000");
  await sign(page, "Cash out 1,000 USDM");
  await sees(page, /You cashed out 1,000 USDM for 999\.\d+ USDC/);
});

test("liquidity is added and staked with one signature, and removed with another", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "1000USDC", "--from", "minter", "--yes");
  const page = await stage().open("/pools/2");

  await type(page, "You pay", "500", "USDM");
  await sign(page, /^Provide and stake 500 USDM/);
  await sees(page, /You added liquidity to pool 2: .*500 USDM/);
  await sees(page, "Your liquidity");
  await press(page, "Withdraw");
  await press(page, "Max");
  await sign(page, /^Withdraw [\d,.]+ LP/);
  await sees(page, /You removed liquidity from pool 2: [\d.]+ USD[CM] and [\d.]+ USD[CM]/);
});

// A new tab has an empty sessionStorage, and a full localStorage takes no entry.
test.each(["sessionStorage", "localStorage"])("a transaction is followed without %s", async (storage) => {
  const { chain } = stage();
  await chain.dev("setAutomine", { on: false });
  const page = await stage().open("/mint?pay=100USDC");
  await sign(page, "Mint 100 USDM");
  await atStep(page, "Wait for a block");
  await page.evaluate(`${storage}.clear()`);
  await page.reload();
  await atStep(page, "Wait for a block");
  // One block may not do: the reload can cancel the broadcast, which the app then repeats.
  await chain.dev("setInterval", { milliseconds: 300 });
  await sees(page, "You minted 100 USDM for 100 USDC.");
  expect(await page.getByLabel("You pay", { exact: true }).inputValue()).toBe("");
});

test("a result reaches the page that one has gone to", async () => {
  const { chain } = stage();
  await chain.dev("setAutomine", { on: false });
  const page = await stage().open("/mint?pay=100USDC");
  await sign(page, "Mint 100 USDM");
  await page.getByRole("link", { name: "DAO" }).click();
  await sees(page, "There are no proposals yet");
  await chain.dev("setInterval", { milliseconds: 300 });
  await sees(page, "You minted 100 USDM for 100 USDC.");
});

test("Max fills in an amount of BTC that the treasury accepts", async () => {
  const page = await stage().open("/mint?pay=BTC");
  await press(page, "Max");
  await sign(page, /^Mint [\d,.]+ USDM/);
  await sees(page, /You minted [\d,.]+ USDM for [\d.]+ BTC/);
});

test("rewards are reviewed with their value, and can be confirmed while they grow", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "staking", "stake", "100000XMS", "--from", "minter", "--yes");
  await chain.advance(60);
  const page = await stage().open("/stake");
  await press(page, "Claim rewards");
  await page
    .getByRole("dialog")
    .getByText(/^\$[\d,.]+$/)
    .waitFor();
  const owed = page.locator("main dd", { hasText: "XMS" }).nth(1);
  const units = async () => Number((await owed.innerText()).replace(/[^\d.]/g, ""));
  const before = await units();
  await chain.advance(600);
  await expect.poll(units).toBeGreaterThan(2 * before);
  await press(page, "Confirm");
  await sees(page, /You claimed [\d,.]+ XMS/);
});
