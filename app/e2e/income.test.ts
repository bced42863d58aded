// Fixed income and payments, with the contracts of deploy/local.toml.

import { test } from "vitest";

import { press, sees, type } from "./act";
import { staged } from "./stage";

const stage = staged();

test("one account provides, borrows against BTC, lends, and repays", async () => {
  const { chain } = stage();
  await chain.marsd("tx", "treasury", "mint", "40000USDC", "--from", "minter", "--yes");
  const page = await stage().open("/notes");
  await press(page, "Provide");
  await type(page, "You provide", "20000");
  await press(page, "Provide 20,000 USDM");
  await sees(page, /You provided 20,000 USDM for loans until \d+ \w+/);

  await press(page, "Borrow");
  await page.getByLabel("You lock: asset").selectOption({ label: "BTC" });
  await type(page, "You get", "1000");
  await sees(page, /BTC below \$[\d,.]+, now \$[\d,.]+/);
  await press(page, "Borrow 1,000 USDM");
  await sees(page, /You borrowed 1,000(\.\d+)? USDM, and owe/);

  await press(page, "Lend");
  await type(page, "You lend", "500");
  await press(page, "Lend 500 USDM");
  await sees(page, /You lent [\d,.]+ USDM, and get/);

  await press(page, "Repay");
  await type(page, "You repay with", "2000");
  await press(page, /^Repay all for [\d,.]+ USDM$/);
  await sees(page, /You repaid [\d,.]+ USDM/);
  await sees(page, "You owe nothing.");
});

test("a shop asks for USDM and gets it, though the buyer pays with USDC", async () => {
  const till = await stage().open("/till");
  await till.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await type(till, "Name of a new shop", "Mars Cafe");
  await press(till, "Open the shop");
  await type(till, "Amount in USDM", "4.5");
  await press(till, "Charge");
  await press(till, "Copy the link");
  await press(till, "Copied");
  const link = await till.evaluate(() => navigator.clipboard.readText());

  const buyer = await stage().open(link.slice(stage().url.length), { wallet: { account: "trader" } });
  await sees(buyer, "Mars Cafe");
  await buyer.getByLabel("You pay: asset").selectOption({ label: "USDC" });
  await press(buyer, "Pay 4.50 USDM");
  await sees(buyer, /Paid on .+ by you, with 4\.[45]\d* USDC/);
  await sees(till, "4.50 USDM paid");
  await press(till, "Next customer");
  await till.getByRole("cell", { name: "4.50", exact: true }).waitFor();
});
