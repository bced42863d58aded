// The app behind a proxy that throttles, lags, loses responses and forgets, as public nodes do.

import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";

import {
  PUBLIC_NODE,
  field as protobufField,
  type UnreliableNode,
  unreliableNode,
} from "../../tests/e2e/unreliable.ts";
import { pick, press, sees, sign, type } from "./act";
import type { Chain } from "./chain";
import { start } from "./processes";
import { deployedChain, Stage } from "./stage";

let chain: Chain;
let node: UnreliableNode;
let spare: UnreliableNode;
let stage: Stage<{ rpc: string; others: string[]; stop(): Promise<void> }>;

beforeAll(async () => {
  chain = await deployedChain();
  [node, spare] = [await unreliableNode(chain.rpc), await unreliableNode(chain.rpc)];
  const file = await chain.network();
  file.apis.rpc = [{ address: node.url }, { address: spare.url }];
  const env = { ...chain.env, MARSD_NETWORK: join(chain.home, "public.json") };
  await writeFile(env.MARSD_NETWORK, JSON.stringify(file));
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], env);
  stage = await Stage.of({ rpc: node.url, others: [spare.url], stop: () => chain.stop() }, url, app);
});
beforeEach(async () => {
  node.faults = { ...PUBLIC_NODE, retryAfter: 0, loseResponse: 2, subscriptions: "refused" };
  spare.faults = node.faults;
  for (const each of [node, spare]) each.transactions.clear();
  await chain.feed();
});
afterEach(async () => {
  await stage.closePages();
  expect(stage.faults.splice(0).filter((fault) => !fault.startsWith("Failed to load resource"))).toEqual([]);
});
afterAll(async () => {
  await stage.end();
  await Promise.all([node.close(), spare.close()]);
});

const go = (page: Page, path: string) => page.evaluate((next) => history.pushState(null, "", next), path);

test.each([
  { locale: "en-US", typed: "1,000.50", large: "1,000.5", small: "4.125" },
  { locale: "de-DE", typed: "1.000,50", large: "1.000,5", small: "4,125" },
])("$locale: each of the main flows happens once", async ({ locale, typed, large, small }) => {
  const page = await stage.open("/mint", { locale });
  await type(page, "You pay", typed, "USDC");
  await sign(page, `Mint ${large} USDM`);
  await sees(page, `You minted ${large} USDM for ${large} USDC.`);
  for (const [path, field, verb, done, symbol] of [
    ["/mint?way=redeem", "You pay", "Redeem", "redeemed", "USDM"],
    ["/stake", "You stake", "Stake", "staked", "XMS"],
    ["/swap?way=swap", "You pay", "Swap", "swapped", "USDM"],
    ["/mint?way=exit", "You pay", "Exit", "exchanged", "USDM"],
  ] as const) {
    await go(page, path);
    await page.getByRole("heading", { level: 1, name: verb === "Stake" ? verb : "Sell USDM" }).waitFor();
    await type(page, field, small);
    await sign(page, `${verb} ${small} ${symbol}`);
    await sees(page, `You ${done} ${small} ${symbol}`);
  }
  expect(new Set([...node.transactions, ...spare.transactions]).size).toBe(5);
  expect(node.counts.lost + spare.counts.lost).toBeGreaterThan(0);
});

test("a German till keeps its invoice over a reload, and a phone is led to Keplr", {
  tags: "extended",
}, async () => {
  const till = await stage.open("/till", { locale: "de-DE" });
  await till.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await type(till, "Name of a new shop", "Café Müller");
  await press(till, "Open the shop");
  await type(till, "Amount in USDM", "4.500");
  await sees(till, "Write 4500 or 4,5.");
  await type(till, "Amount in USDM", "4,50");
  await press(till, "Charge");
  await sees(till, "Copy the link");
  await till.reload();
  await press(till, "Copy the link");
  await sees(till, "Copied");
  const link = await till.evaluate(() => navigator.clipboard.readText());

  const camera = await stage.open(link.slice(stage.url.length), { wallet: null, width: 360 });
  const deep = new URL(
    (await camera.getByRole("link", { name: "Open in the Keplr app" }).getAttribute("href")) ?? "",
  );
  expect(deep.origin + deep.pathname).toBe("https://deeplink.keplr.app/web-browser");
  const buyer = await stage.open(deep.searchParams.get("url")?.slice(stage.url.length) ?? "", { width: 360 });
  await pick(buyer, "You pay", "USDC");
  await sign(buyer, "Pay 4.50 USDM");
  await sees(till, "Paid 4,50 USDM");
});

test("a pruned node without index and batches works, and the app says what it lacks", {
  tags: "extended",
}, async () => {
  Object.assign(node.faults, { noIndex: true, noBatches: true, pruned: 200 });
  await chain.dev("mine", { blocks: 200 });
  const page = await stage.open("/mint?pay=7USDC");
  await sign(page, "Mint 7 USDM");
  await sees(page, "You minted 7 USDM");
  await go(page, "/portfolio");
  await sees(page, /^Your historyThis node does not index transactions/);
  await go(page, "/activity");
  await sees(page, "This node does not index transactions");
  await go(page, "/overview");
  await page.getByRole("img", { name: "Price of USDM in dollars" }).waitFor();
  await go(page, "/pools/1");
  await sees(page, "This node does not index transactions");
});

test("without a node nothing is shown as 0, and the second address takes over", {
  tags: "extended",
}, async () => {
  node.faults.down = true;
  const page = await stage.open("/dao");
  await sees(page, "No node is responding.");
  await press(page, /^minter/);
  expect(await page.locator(".balances").innerText()).not.toMatch(/\d/);
  spare.faults = {};
  await page
    .locator(".balances")
    .getByText(/\d,\d{3}/)
    .first()
    .waitFor();
});

test("a transaction that is outbid gets a higher fee on request, also after a reload", async () => {
  const sent = new Set<string>();
  node.faults = {
    intercept: ({ params: { path, tx } = {} }) => {
      if (tx !== undefined) return sent.add(tx).size === 1 ? { code: 0 } : undefined;
      if (!path?.startsWith("/feemarket")) return undefined;
      const price = `${sent.size === 0 ? 4 : 40}${"0".repeat(16)}`;
      return { response: { value: protobufField(1, protobufField(2, price)).toString("base64") } };
    },
  };
  spare.faults = node.faults;
  const page = await stage.open("/mint?pay=9USDC");
  await sign(page, "Mint 9 USDM");
  await sees(page, "Blocks are full, and the network fee has risen.");
  await page.reload();
  await sees(page, "Blocks are full, and the network fee has risen.");
  expect(sent.size).toBe(1);
  await page.getByRole("button", { name: /^Raise the fee to / }).click();
  await sees(page, "You minted 9 USDM");
  expect(sent.size).toBe(2);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain("mars.pending");
});
