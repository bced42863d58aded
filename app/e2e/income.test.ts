// Fixed income and payments, with the contracts of deploy/local.toml.

import { expect, test } from "vitest";
import { pick, press, sees, sign, type } from "./act";
import { staged } from "./stage";

const stage = staged();

test("one account provides, borrows against BTC, lends, and repays", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "40000USDC", "--from", "minter", "--yes");
  const page = await stage().open("/notes");
  await press(page, "Provide");
  await type(page, "You provide", "20000");
  await sign(page, "Provide 20,000 USDM");
  await sees(page, /You provided 20,000 USDM for loans until \d+ \w+/);

  await press(page, "Borrow");
  await pick(page, "You lock", "BTC");
  await type(page, "You get", "1000");
  await sees(page, /^BTC liquidation price\$[\d,.]+$/);
  await sign(page, "Borrow 1,000 USDM");
  await sees(page, /You borrowed 1,000(\.\d+)? USDM, and owe/);

  const visitor = await stage().open("/notes?pay=BTC&get=500USDM", { wallet: null });
  await sees(visitor, "You owe on");
  await visitor.goto(stage().url);
  const offer = visitor.getByRole("link", { name: /Lend 1,000 USDM at/ });
  const advertised = Number(/at ([\d.]+)\s%/.exec(await offer.innerText())?.[1]);
  await offer.click();
  await type(visitor, "You lend", "1000");
  const interest = await visitor.getByText(/USDM, [\d.]+\s% a year/).innerText();
  expect(Number(/([\d.]+)\s%/.exec(interest)?.[1])).toBeCloseTo(advertised, 1);

  await press(page, "Lend");
  await type(page, "You lend", "500");
  await sign(page, "Lend 500 USDM");
  await sees(page, /You lent [\d,.]+ USDM, and get/);

  await press(page, "Borrow");
  await sees(page, "Risk of liquidation");
  expect(await page.getByText(/You borrowed/).count()).toBe(0);

  await press(page, "Repay");
  await type(page, "You repay with", "2000");
  await sees(page, /\d → No debt/);
  await sign(page, /^Repay all for [\d,.]+ USDM$/);
  await sees(page, /You repaid [\d,.]+ USDM/);
  // The collateral came back in the same transaction, so the loan is gone.
  await page.getByRole("button", { name: "Withdraw collateral" }).waitFor({ state: "detached" });
});

test("a shop asks for USDM and gets it, though the invoice is hidden and the buyer pays with XMS", async () => {
  const till = await stage().open("/till");
  await till.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await type(till, "Name of a new shop", "Mars Cafe");
  await press(till, "Open the shop");
  await type(till, "Amount in USDM", "4.5");
  await press(till, "Charge");
  await press(till, "Copy the link");
  await press(till, "Copied");
  const link = await till.evaluate(() => navigator.clipboard.readText());

  const secondTab = await till.context().newPage();
  await secondTab.goto(till.url());
  await type(secondTab, "Amount in USDM", "7");
  await press(secondTab, "Charge");
  await press(till, "Hide");
  await sees(secondTab, "4.50 USDM can still be paid until");
  await press(secondTab, "Hide");
  await secondTab.getByRole("button", { name: "Show it again" }).first().click();
  await secondTab.close();
  await till.reload();
  await sees(till, "4.50 USDM can still be paid until");
  await sees(till, "7.00 USDM can still be paid until");
  const buyer = await stage().open(link.slice(stage().url.length), {
    wallet: { account: "trader" },
    width: 360,
  });
  await sees(buyer, "Mars Cafe");
  await pick(buyer, "You pay", "XMS");
  await sees(buyer, "Maximum paid");
  const button = await buyer.getByRole("button", { name: "Pay 4.50 USDM", disabled: false }).boundingBox();
  expect(button && button.y + button.height).toBeLessThanOrEqual(740);
  expect(await buyer.getByRole("navigation").count()).toBe(0);
  await sign(buyer, "Pay 4.50 USDM");
  await sees(buyer, /Paid on .+ by you, with 18\.\d+ XMS/);
  await sees(buyer, "Mars Cafe (shop 1)Paid 4.50 USDM");
  await sees(till, "The hidden invoice for 4.50 USDM was paid.");
  await press(till, "Show the receipt");
  await sees(till, "Paid 4.50 USDM");
  await press(till, "Next customer");
  await till.getByRole("listitem").getByText("4.50 USDM").waitFor();
  expect(await till.locator(".till").innerText()).not.toContain("4.50");
});

test("a stranger's shop with the key and name of a till does not capture it", async () => {
  const { chain } = stage();
  const [owner, stranger] = [await chain.addressOf("minter"), await chain.addressOf("trader")];
  const till = await stage().open("/till");
  await till.getByText("Join a shop as staff").click();
  const key = await till.getByText(/^0[23][0-9a-f]{64}$/).innerText();
  const payments = (...words: string[]) => chain.marsd("tx", "payments", ...words, "--yes");
  await payments("open", "Mars Cafe", "--till", key, "--from", "trader");
  await payments("update", "1", "--owner", "minter", "--from", "trader");

  // The page knows the third party's shop, and still waits for a choice.
  await type(till, "Number of the shop", "1");
  await sees(till, `Its payments go to ${stranger}. Continue only if you recognize this address.`);
  await type(till, "Name of a new shop", "Mars Cafe");
  await press(till, "Open the shop");
  await sees(till, `Payments to shop 2 go to ${owner}`);
  await press(till, "Use this device for another shop");
  await press(till, "Use it for Mars Cafe");
  await sees(till, `Payments to shop 2 go to ${owner}`);

  await payments("update", "2", "--payout", "trader", "--from", "minter");
  await sees(till, `Its payout address was ${owner}, and is now ${stranger}`);
  await press(till, "Accept the change");
  await till.getByLabel("Amount in USDM").waitFor();
});

test("a till whose shop is gone after a reset of the chain can be set up again", async () => {
  const { chain } = stage();
  const empty = await chain.dev<object>("snapshot");
  const till = await stage().open("/till");
  await type(till, "Name of a new shop", "Mars Cafe");
  await press(till, "Open the shop");
  await sees(till, "Amount in USDM");
  await chain.dev("revert", empty);
  await till.reload();
  await press(till, "Use this device for another shop");
  await sees(till, "Name of a new shop");
});
