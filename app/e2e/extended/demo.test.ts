// A new user's first visit to the demo.

import { expect, test } from "vitest";

import { press, sees, sign, type } from "../act";
import { startDemo } from "../demo";

/** What each page shows only on a chain that has been used. */
const FILLED = {
  "/overview": /Lend 1,000 USDM at \d/,
  "/portfolio": "Lending and loans",
  "/activity": "You minted 25,000 USDM",
  "/pools": /Fee APR\s*\d/,
  "/pools/1": "Show as a table",
  "/treasury": "Show as a table",
  "/stake": /Buybacks from fees\s*[1-9]/,
  "/dao": "Executed",
  "/notes": /Borrow APR\s*from \d/,
  "/membership": "Spacecraft",
  "/launch": "Launched with",
  "/sale": "XMS were sold",
  "/airdrops": "XMS left",
  "/vesting": "XMS can be claimed now",
  "/rewards": /You earned [\d.]+ XMS/,
};

test("no page is empty, and a visitor uses everything without preparing it", async () => {
  const { demo, invoice } = await startDemo();
  try {
    const page = await demo.open("/");
    const visit = (path: string) => page.goto(demo.url + path);
    for (const [path, words] of Object.entries(FILLED)) {
      await visit(path);
      await sees(page, words);
    }

    await visit("/mint?pay=100USDC");
    await sign(page, "Mint 100 USDM");
    await sees(page, "You minted 100 USDM");

    await visit("/notes");
    await type(page, "You get", "1000");
    await sign(page, "Borrow 1,000 USDM");
    await sees(page, /You borrowed 1,000/);
    await press(page, "Lend");
    await type(page, "You lend", "500");
    await sign(page, "Lend 500 USDM");
    await sees(page, /You lent [\d,.]+ USDM, and get/);

    await visit("/dao");
    await page.getByRole("link", { name: /Raise the base rate/ }).click();
    await sign(page, "For");
    await sees(page, /You voted/);

    await visit("/airdrops");
    await sign(page, /^Claim 2,500/);
    await sees(page, "You claimed 2,500 XMS");

    await visit("/membership");
    await page
      .getByRole("listitem")
      .filter({ hasText: "Towel" })
      .getByRole("button", { name: "Buy" })
      .click();
    await press(page, "Confirm");
    await sees(page, /You bought .Towel #2. for 5 USDM/);

    const phone = await demo.open(invoice, { width: 360 });
    await sign(phone, "Pay 12.50 USDM");
    await sees(phone, /^Paid/);
    expect(demo.faults).toEqual([]);
  } finally {
    await demo.end();
  }
});
