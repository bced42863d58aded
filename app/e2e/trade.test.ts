// The one form for USDM, and what stands between it and the signature.

import { expect, test } from "vitest";
import { pick, press, sees, sign, type } from "./act";
import { staged } from "./stage";

const stage = staged();
const tx = (words: string) => stage().chain.marsd("tx", ...words.split(" "), "--yes");
const crashBtc = () => tx("swap sell 4BTC USDC --from trader --max-impact 90");

test("a newcomer on a phone gets USDM and cashes out, each by the best way", async () => {
  const page = await stage().open("/overview", { wallet: { account: "newcomer" }, width: 360 });
  await page.getByRole("link", { name: "Get USDM" }).click();
  await press(page, "Get test coins");
  await type(page, "You pay", "10000");
  await sign(page, "Mint 10,000 USDM");
  await sees(page, "You minted 10,000 USDM");
  await press(page, "Sell USDM");
  await press(page, "Max");
  await page.getByRole("button", { name: /^Swap in the pools.* 9,99[0-4]/ }).waitFor();
  await sign(page, "Cash out 10,000 USDM");
  await sees(page, "You cashed out 10,000 USDM for 9,995 USDC");
});

test("above the mint limit, the amount that still fits is offered", async () => {
  const page = await stage().open("/mint?pay=2000000USDC");
  await sees(page, /The treasury still takes [\d,.]+ USDC/);
  await press(page, "Use this amount");
  await sees(page, "Mint limits");
  await sign(page, /^Mint [\d,.]+ USDM$/);
  await sees(page, /You minted [\d,.]+ USDM/);
});

test("the reverse arrow keeps an amount with its asset", async () => {
  const page = await stage().open("/swap?pay=100USDC&get=XMS");
  await press(page, "Reverse the direction");
  await sees(page, /^100 USDC for [\d.]+ XMS$/);
  expect(await page.getByLabel("You get", { exact: true }).inputValue()).toBe("100");
});

test("a pool at half the oracle's price is avoided", async () => {
  await crashBtc();
  const page = await stage().open("/swap?pay=0.01BTC&get=USDM");
  await sees(page, "$600.00");
  await sign(page, /^Mint 59\d/);
  await sees(page, /You minted 59\d/);
});

test("one asset is not provided to such a pool, or withdrawn from it, without consent", async () => {
  await crashBtc();
  const page = await stage().open("/pools/4?pay=0.01BTC");
  await press(page, "One asset");
  await page.reload();
  await sees(page, /You lose 2\d.* you pay \$600\.00 for \$4\d\d/);
  await page.getByLabel("Provide anyway").check();
  await sign(page, /^Provide (and stake )?0\.01 BTC/);
  await sees(page, "Your liquidity");
  await press(page, "Withdraw");
  await pick(page, "You get", "USDC");
  await press(page, "Max");
  await sees(page, /You lose 3\d/);
  expect(await page.locator("[type=submit]").isDisabled()).toBe(true);
});

test("a quote that changes during the review cannot be confirmed unseen", async () => {
  const page = await stage().open("/swap?pay=0.01BTC&get=USDM&way=swap");
  await press(page, "Swap 0.01 BTC");
  await crashBtc();
  await sees(page, "The quote has changed.");
  const review = page.getByRole("dialog");
  const blocked = () => review.getByRole("button", { name: "Confirm" }).isDisabled();
  expect(await blocked()).toBe(true);
  await press(page, "Review the new quote");
  await review.getByText(/You lose 49/).waitFor();
  expect(await blocked()).toBe(true);
  await review.getByLabel("Continue anyway").check();
  await press(page, "Confirm");
  await sees(page, /You swapped 0\.01 BTC for 30\d/);
});

test("consent to a loss lapses when the quote gets worse", async () => {
  await tx("swap sell 0.5BTC USDC --from trader --max-impact 90");
  const page = await stage().open("/swap?pay=0.01BTC&get=USDM&way=swap");
  await page.getByLabel("Swap anyway").check();
  await crashBtc();
  await sees(page, /You lose 5\d/);
  expect(await page.getByLabel("Swap anyway").isChecked()).toBe(false);
  expect(await page.locator("[type=submit]").isDisabled()).toBe(true);
});

test("too little for the fee leads to a way to get more", async () => {
  await stage().chain.marsd("dev", "set-balance", "keeper", "0.001MARS,700USDC");
  const page = await stage().open("/mint?pay=1USDC", { wallet: { account: "keeper" } });
  await sees(page, "You need a coin for network fees.");
  expect(await page.locator("[type=submit]").isDisabled()).toBe(true);
  await press(page, "Get test coins");
  await sign(page, "Mint 1 USDM");
  await sees(page, "You minted 1 USDM");
});

test("a pause is announced, and its banner leads to the exit", async () => {
  await tx("treasury mint 100USDC --from minter");
  await tx('wasm execute treasury {"pause":{"switch":"mint"}} --from guardian');
  const page = await stage().open("/mint");
  await sees(page, /Paused until \d+ \w+.*: minting/);
  await page.getByRole("link", { name: "The exit is open" }).click();
  await type(page, "You pay", "100");
  await sees(page, "Cash out 100 USDM");
});

test("the app works without storage, and under a page translator", async () => {
  const page = await stage().open("/mint?pay=5USDC", { wallet: null });
  await page.addInitScript(() => {
    for (const name of ["localStorage", "sessionStorage"])
      Object.defineProperty(window, name, {
        get() {
          throw new DOMException("Access is denied.", "SecurityError");
        },
      });
    setInterval(() => {
      for (const element of document.querySelectorAll<HTMLElement>("#app :not(font, option)")) {
        for (const node of element.translate ? element.childNodes : []) {
          if (node instanceof Text)
            node.replaceWith(Object.assign(document.createElement("font"), { textContent: node.data }));
        }
      }
    }, 50);
  });
  await page.reload();
  await page.locator("nav font").getByText("Overview").waitFor();
  await page.getByRole("banner").getByRole("button", { name: "Connect wallet" }).click();
  await press(page, "minter");
  await page.locator("h1 font").waitFor();
  await sees(page, "4.975 USDM");
  await type(page, "You pay", "7");
  await sees(page, "6.965 USDM");
  await sign(page, "Mint 7 USDM");
  await sees(page, "You minted 7 USDM");
  // This text was translated before it changed.
  await page.getByRole("navigation", { name: "Main" }).getByText("Portfolio", { exact: true }).waitFor();
});
