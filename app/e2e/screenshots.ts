// Takes screenshots of every page, in both themes, at two widths and in each language. Run by scripts/screenshots.

import { mkdirSync, writeFileSync } from "node:fs";

import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";

import { addressOn } from "../src/actions/addresses";
import { press, sees, type } from "./act";
import { startDemo } from "./demo";
import { createDrop } from "./drop";
import { type Say, speaker } from "./languages";
import { openBridge, pretendOrbit } from "./orbit";
import { Stage } from "./stage";

const folder = process.env.SCREENSHOTS ?? "";

type Shot = {
  name: string;
  path: string;
  /** English text that shows that the page is complete. */
  ready: string | RegExp;
  /** Whether the visitor has no wallet. */
  anonymous?: boolean;
  open?: (page: Page, say: Say) => Promise<void>;
};
const SHOTS: Shot[] = [
  { name: "overview", path: "/overview", ready: "What backs it?" },
  {
    name: "connect",
    path: "/",
    ready: "What backs it?",
    anonymous: true,
    open: async (page, say) => {
      await press(page, say("Connect wallet"));
      await sees(page, "voter");
    },
  },
  { name: "mint", path: "/mint?pay=100USDC", ready: "Mint 100 USDM" },
  { name: "refused", path: "/mint?way=mint&pay=2000000USDC", ready: "more can be minted" },
  { name: "redeem", path: "/mint?way=redeem&pay=8000USDM", ready: /queue [\d,]+/ },
  { name: "exit", path: "/mint?way=exit&pay=1000USDM", ready: "Cash out 1,000 USDM" },
  { name: "swap", path: "/swap?pay=50USDM&get=XMS", ready: "Minimum received" },
  {
    name: "review",
    path: "/swap?pay=0.01BTC&get=USDM",
    ready: "Minimum received",
    open: (page) => page.locator("[type=submit]").click(),
  },
  { name: "stake", path: "/stake?pay=1000XMS", ready: "Stake 1,000 XMS" },
  { name: "dao", path: "/dao", ready: "Open for voting" },
  { name: "proposal", path: "/dao/1", ready: "All other parameters stay as they are." },
  {
    name: "compose",
    path: "/dao/new",
    ready: "Without messages",
    open: async (page, say) => {
      await press(page, say("Pause"));
      await page.getByLabel("switch").selectOption({ label: "mint" });
      await sees(page, "1. Pause");
    },
  },
  { name: "portfolio", path: "/portfolio", ready: "Your portfolio is worth" },
  { name: "send", path: "/send", ready: "Send to an address" },
  { name: "manual", path: "/manual", ready: "If something fails" },
  { name: "pools", path: "/pools", ready: "XMS and USDC" },
  { name: "pool", path: "/pools/1", ready: "Show as a table" },
  { name: "treasury", path: "/treasury", ready: "$60,000.00" },
  { name: "launch", path: "/launch?pay=200000USDC", ready: "Deposit 200,000 USDC" },
  { name: "sale", path: "/sale?pay=1000USDC", ready: "Pay 1,000 USDC" },
  { name: "rewards", path: "/rewards", ready: "No trades that earn rewards" },
  {
    name: "borrow",
    path: "/notes",
    ready: "Borrow APR",
    open: async (page, say) => {
      await press(page, say("Borrow"));
      await type(page, say("You get"), "1000");
      await sees(page, say("Interest"));
    },
  },
  { name: "membership", path: "/membership", ready: "Captain" },
  {
    name: "transfer",
    path: "/transfer",
    ready: "No other chain is connected yet",
    open: async (page, say) => {
      await pretendOrbit(page, stage.chain, bridge, [
        ["1500000000", "arrived"],
        ["40000000", "sent"],
      ]);
      await page.reload();
      // No amount: this chain has no IBC, so the form would report that the transfer fails.
      const recipient = addressOn("orbit", await stage.chain.addressOf("minter"));
      await page.getByLabel(say("To an address on {to}")).fill(recipient);
      await sees(page, say("{amount} arrived on {to}").replace("{amount}", "").trim());
    },
  },
  { name: "pay", path: "/pay", ready: "Payment link" },
  {
    name: "till",
    path: "/till",
    ready: "Name of a new shop",
    open: async (page, say) => {
      await type(page, say("Name of a new shop"), "Mars Cafe");
      await press(page, say("Open the shop"));
      await type(page, say("Amount in USDM"), "4.5");
      await press(page, say("Charge"));
      await sees(page, say("Copy the link"));
    },
  },
  { name: "what-if", path: "/what-if", ready: "What if everybody sells?" },
  { name: "airdrops", path: "/airdrops", ready: "There is no airdrop yet." },
  { name: "vesting", path: "/vesting", ready: "You have no vesting XMS" },
  { name: "activity", path: "/activity", ready: "You minted 12,000 USDM" },
  {
    name: "transaction",
    path: "/activity",
    ready: "You minted 12,000 USDM",
    open: async (page, say) => {
      await page.getByRole("link", { name: /12[,.]000 USDM/ }).click();
      await sees(page, say("Fee paid"));
    },
  },
  { name: "node", path: "/node", ready: "Node information" },
];

let stage: Stage;
let bridge: string;
let complete: { id: number };
beforeAll(async () => {
  mkdirSync(folder, { recursive: true });
  stage = await Stage.begin();
  await stage.chain.feed();
  await createActivity(stage);
  // Time advances with blocks, and the vote must not end while its picture is taken.
  await stage.chain.dev("setInterval", { milliseconds: 2_000 });
  complete = await stage.chain.dev("snapshot");
  return () => stage.end();
});

/** Creates some activity, so that the pages have something to show. */
async function createActivity({ chain }: Stage): Promise<void> {
  const tx = (from: string, ...args: string[]) => chain.marsd("tx", ...args, "--from", from, "--yes");
  for (const [bought, minted] of Object.entries({ 400: 20000, 900: 35000, 200: 5000, 600: 12000 })) {
    await tx("trader", "swap", "sell", `${bought}USDC`, "XMS");
    await tx("minter", "treasury", "mint", `${minted}USDC`);
    await chain.advance(400);
  }
  await tx("minter", "swap", "provide", "2", "5000USDM,5000USDC");
  await tx("minter", "staking", "stake", "50000XMS");
  const { can_open } = JSON.parse(await chain.marsd("query", "notes", "dates", "--output", "json"));
  const date = new Date(can_open[1] * 1_000).toISOString().slice(0, 10);
  await tx("minter", "notes", "provide", date, "20000USDM");
  await tx("trader", "notes", "borrow", date, "5000USDM", "--collateral", "0.2BTC");
  await createDrop(chain, {
    class: "boarding_pass",
    name: "Boarding Pass",
    text: "For everybody who was here in the first year.",
  });
  await createDrop(chain, { class: "captain", name: "Captain", price: { xms: "250000000" } });
  await tx("minter", "membership", "mint", "1");
  await tx("minter", "membership", "wear", "1");
  bridge = await openBridge(chain);
  await tx("voter", "staking", "stake", "90000000XMS");
  await chain.dev("mine", { blocks: 1 });
  const page = await stage.open("/dao/new", { wallet: { account: "voter" } });
  await page.getByLabel("Title").fill("Let more out in a day");
  await page
    .getByLabel("Description")
    .fill(
      "Holders may redeem **half as much again** in a day.\n\n- The queue gets shorter.\n- The reserve carries it.",
    );
  await press(page, "Change parameters");
  await page.getByLabel("Daily redemption budget by supply").fill("15");
  await press(page, "Simulate");
  await press(page, "Propose");
  await sees(page, "You created proposal 1");
  await stage.closePages();
  await chain.advance(2);
  await tx("voter", "gov", "vote", "1", "for");
}

const SIZES = [
  { width: 360, height: 740, suffix: "-phone" },
  { width: 1280, height: 900, suffix: "" },
];

/** Saves the page in both themes and at both widths. */
async function capture(page: Page, name: string): Promise<void> {
  await page.locator(".wait").first().waitFor({ state: "detached" });
  for (const { suffix, ...size } of SIZES) {
    await page.setViewportSize(size);
    expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), name).toBe(size.width);
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({
        fullPage: true,
        path: `${folder}/${name}${suffix}${colorScheme === "dark" ? "-dark" : ""}.png`,
      });
    }
  }
}

/** Otherwise the voting period would end, and prices would expire. */
async function rewind(): Promise<void> {
  await stage.chain.dev("revert", complete);
  complete = await stage.chain.dev("snapshot");
}

test.each(["en-US", "es-ES", "zh-CN"])("%s", async (locale) => {
  const english = locale === "en-US";
  const say: Say = (text) => speaker(locale)(text, { to: "Orbit" });
  const connected = await stage.open("/", { locale });
  for (const { name, path, ready, anonymous, open } of SHOTS) {
    const page = anonymous ? await stage.open(path, { locale, wallet: null }) : connected;
    if (!anonymous) {
      await page.goto(stage.url + path);
      await page.getByRole("button", { name: /^minter/ }).waitFor();
    }
    if (english) await sees(page, ready);
    else
      await page
        .locator(path.includes("pay=") ? ".says dl, .problem .note" : "h1")
        .first()
        .waitFor();
    await open?.(page, say);
    await capture(page, english ? name : `${locale}/${name}`);
    await page.unrouteAll({ behavior: "ignoreErrors" });
    if (anonymous) await page.close();
    await rewind();
  }
  await stage.closePages();
});

/** Playwright itself cannot write WebP. */
async function saveForManual(page: Page, name: string): Promise<void> {
  await page.locator(".wait").first().waitFor({ state: "detached" });
  const browser = await page.context().newCDPSession(page);
  const clip = { x: 0, y: 0, width: 0, height: 0, ...page.viewportSize(), scale: 1 };
  const { data } = await browser.send("Page.captureScreenshot", { format: "webp", quality: 85, clip });
  writeFileSync(`${folder}/${name}.webp`, Buffer.from(data, "base64"));
}

test("the manual's pictures", async () => {
  const { demo, invoice } = await startDemo();
  try {
    const overview = await demo.open("/", { wallet: null });
    await overview.setViewportSize({ width: 1280, height: 900 });
    await sees(overview, "Lend 1,000 USDM at");
    await saveForManual(overview, "overview");
    const payment = await demo.open(invoice, { width: 360 });
    await payment.setViewportSize({ width: 390, height: 700 });
    await sees(payment, /Network fee\s*\d/);
    await saveForManual(payment, "payment");
  } finally {
    await demo.end();
  }
});
