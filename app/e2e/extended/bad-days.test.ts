// On bad days of both stages, the web app shows the true backing and the true health of a loan.

import { expect, test } from "vitest";

import { press, sees, type } from "../act";
import { exitRate } from "../bad-days/days";
import { backing, books, figure, onBadDays, open, photograph, stage, theLoan } from "../bad-days/scene";

/** How the first page states the backing, and on an alarming day what a USDM pays. */
const CARD = {
  1: { assets: /([\d,]+) USDC for/, rate: /1 USDM cashes out for ([\d.]+) USDC\n/ },
  2: { assets: /\$([\d,]+) of assets/, rate: /1 USDM cashes out for \$([\d.]+)/ },
};

onBadDays((number, day) => {
  test("the first page shows that backing", async () => {
    const { dollars, coverage } = backing(day);
    const page = await stage.open("/", { wallet: null, width: 360 });
    const card = page.locator(".backing");
    expect(await figure(card, CARD[number].assets)).toBe(Math.round(dollars));
    await photograph(page, number, day, "first");
    expect(await figure(card, /USDM: ([\d.]+)/)).toBe(coverage / 100);
    const rate = day.alarming
      ? await figure(card, CARD[number].rate)
      : 1 - (await figure(card, /at any time, for ([\d.]+)/)) / 100;
    expect(Math.abs(rate - exitRate(day, books))).toBeLessThan(0.0002);
    if (number === 1) expect(await card.innerText()).not.toMatch(/Stablecoins| ago|not current/);
    else if (day.alarming)
      expect(await card.innerText()).toMatch(
        day.warnings.includes("stale") ? /\d at the last prices/ : /\d now/,
      );
    expect(await card.getByRole("link", { name: "Cash out at the treasury" }).isVisible()).toBe(day.alarming);
    if (day.followsUsdc) await sees(page, "USDM follows USDC");
  });

  if (day.followsUsdc)
    test("the till warns that USDM follows USDC", async () => {
      const page = await open("/till");
      await type(page, "Name of a new shop", "Mars Cafe");
      await press(page, "Open the shop");
      await sees(page, "Check the price of USDC before you charge");
      await photograph(page, number, day, "till");
    });

  test("the app shows that health", async () => {
    const { liquidationPrice, health, risk } = await theLoan(day);
    const page = await open("/notes");
    for (const name of ["Loans", "Wallet"]) {
      if (name === "Wallet") await page.getByRole("navigation").getByRole("link", { name }).click();
      await sees(page, name === "Loans" ? "Lend and borrow" : "Your history");
      const card = page.locator(".loan");
      expect(await figure(card, /Health ([\d.]+)/)).toBe(Math.floor(health / 100) / 100);
      expect(await figure(card, /liquidation price\s*\$([\d,.]+)/)).toBeCloseTo(liquidationPrice, -1);
      expect(await card.locator(".badge.for").isVisible()).toBe(risk === "safe");
      expect(await card.locator(".note").isVisible()).toBe(risk !== "safe");
      await photograph(page, number, day, name.toLowerCase());
    }
    if (day.alarming) await page.getByRole("link", { name: "Preview cashing out" }).waitFor();
  });
});
