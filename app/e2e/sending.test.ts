// What happens between the click and the block, when nodes and wallets take their time.

import { expect, test } from "vitest";
import { atStep, sees, sign, type } from "./act";
import { staged } from "./stage";

const stage = staged();

test("a transaction whose response is lost is looked for, also after a reload, and the next one waits", async () => {
  const { chain } = stage();
  const page = await stage().open("/mint?pay=10USDC");
  const sent = new Set<string>();
  await page.route(`${chain.rpc}/`, async (route) => {
    const { method, params } = route.request().postDataJSON();
    if (method !== "broadcast_tx_sync" || sent.add(params.tx).size > 1) return route.continue();
    await route.fulfill({ response: await route.fetch(), body: "<html>Gateway Time-out</html>" });
  });
  await chain.dev("setInterval", { milliseconds: 600_000 });
  try {
    await sign(page, "Mint 10 USDM");
    await sees(page, "Looking for it.");
    await page.goto(`${stage().url}/stake`);
    await type(page, "You stake", "5");
    await sign(page, "Stake 5 XMS");
    await sees(page, "Waiting for your previous transaction.");
  } finally {
    await chain.dev("setInterval", { milliseconds: 300 });
  }
  await sees(page, "You minted 10 USDM");
  await sees(page, "You staked 5 XMS");
  expect(sent.size).toBe(2);
});

test("a transaction whose broadcast a reload cancels is sent again, with the same bytes", async () => {
  const page = await stage().open("/mint?pay=10USDC");
  const sent: string[] = [];
  await page.route(`${stage().chain.rpc}/`, async (route) => {
    const { method, params } = route.request().postDataJSON();
    const isFirstBroadcast = method === "broadcast_tx_sync" && sent.push(params.tx) === 1;
    if (!isFirstBroadcast) await route.continue();
  });
  await sign(page, "Mint 10 USDM");
  await expect.poll(() => sent.length).toBeGreaterThan(0);
  await page.reload();
  await sees(page, "You minted 10 USDM");
  expect(new Set(sent.slice(1))).toEqual(new Set([sent[0]]));
});

test("what expires in the wallet is not broadcast", async () => {
  const page = await stage().open("/stake", { wallet: { ledger: true, reading: true } });
  await type(page, "You stake", "5");
  await sign(page, "Stake 5 XMS");
  await atStep(page, "Confirm in your wallet");
  await stage().chain.dev("increaseTime", { seconds: 600 });
  await page.evaluate("window.script.reading = false");
  await sees(page, "The transaction expired before it reached a block.");
});

test("a visit leaves a locked wallet alone, and no other account signs unseen", async () => {
  const page = await stage().open("/mint?pay=10USDC");
  const account = (name: string) => page.getByRole("button", { name: new RegExp(`^${name}`) }).waitFor();
  await account("minter");
  await page.addInitScript("window.script = { locked: true }");
  await page.reload();
  await account("minter");
  await page.evaluate('window.script = { account: "trader" }');
  await sign(page, "Mint 10 USDM");
  await sees(page, "Your wallet has switched to another account.");
  await account("trader");
});
