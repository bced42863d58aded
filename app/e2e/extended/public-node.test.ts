// The app on public nodes that are unreliable, pruned or down.

import { expect, test } from "vitest";

import { pick, press, sees, sign, type } from "../act";
import { behindProxies, go } from "../public-node";

const scene = behindProxies();

test("a German till keeps its invoice over a reload, and a phone is led to Keplr", async () => {
  const { stage } = scene();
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

test("a pruned node without index and batches works, and the app says what it lacks", async () => {
  const { chain, node, stage } = scene();
  Object.assign(node.faults, { noIndex: true, noBatches: true, pruned: 200 });
  await chain.dev("mine", { blocks: 200 });
  const page = await stage.open("/mint?pay=7USDC");
  await sign(page, "Mint 7 USDM");
  await sees(page, "You minted 7 USDM");
  await go(page, "/portfolio");
  await sees(page, /^Your historyThis node does not index transactions/);
  await go(page, "/activity");
  await sees(page, "This node does not index transactions");
  await go(page, "/treasury");
  await page.getByRole("img", { name: "Price of USDM in dollars" }).waitFor();
  await go(page, "/pools/1");
  await sees(page, "This node does not index transactions");
});

test("without a node nothing is shown as 0, and the second address takes over", async () => {
  const { node, spare, stage } = scene();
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
