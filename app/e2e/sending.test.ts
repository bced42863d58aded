// What happens between the click and the block, when nodes and wallets take their time.

import { expect, test } from "vitest";
import { atStep, press, sees, sign, type } from "./act";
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

test("without the receipt's script nothing is signed, and once it is signed no script is needed", async () => {
  const page = await stage().open("/mint?pay=7USDC", {
    prepare: async (page) =>
      void (await page.route(/assets\/done-/, (route) => route.fulfill({ status: 404 }))),
  });
  let broadcasts = 0;
  page.on("request", (request) => {
    if (request.postData()?.includes("broadcast_tx")) broadcasts++;
  });
  await sign(page, "Mint 7 USDM");
  await sees(page, "Nothing was sent.");
  expect(broadcasts).toBe(0);

  await page.unrouteAll();
  await Promise.all([page.waitForEvent("load"), press(page, "Reload the page")]);
  await page.evaluate("window.script = { reading: true }");
  await sign(page, "Mint 7 USDM");
  await atStep(page, "Confirm in your wallet");
  await page.route("**/assets/**", (route) => route.fulfill({ status: 404 }));
  await page.evaluate("window.script = {}");
  await sees(page, "You minted 7 USDM");
  await page.close();
  expect(
    stage()
      .faults.splice(0)
      .filter((fault) => !fault.includes("404")),
  ).toEqual([]);
});
