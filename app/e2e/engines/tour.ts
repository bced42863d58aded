// Every page, a mint and a payment, in the engines of Safari and Firefox.

import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";

import type { Chain } from "../chain";
import { speaker } from "../languages";
import { PAGES } from "../pages";
import { start, stop } from "../processes";
import { deployedChain } from "../stage";
import { Home, listen } from "./driver";
import { firefox } from "./firefox";
import { host } from "./host";
import { Tab } from "./tab";
import { webkit } from "./webkit";

const ENGINES = { webkit, firefox };

declare module "vitest" {
  interface ProvidedContext {
    engine: keyof typeof ENGINES;
  }
}

let chain: Chain;
let port: number;
let tab: Tab;

const marsd = async (line: string) => (await chain.marsd(...line.split(" "))).trim();

function urlOf(path: string, language = "en"): string {
  const url = new URL(path, `http://127.0.0.1:${port}`);
  url.searchParams.set("lang", language);
  return url.href;
}

const cleanups: (() => unknown)[] = [];

beforeAll(async () => {
  chain = await deployedChain();
  cleanups.unshift(() => chain.stop());
  // With blocks only for transactions, no price or invoice expires on a slow machine.
  await chain.dev("setAutomine", { on: true });
  const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
  const server = host(url);
  port = await listen(server);
  const home = await Home.create();
  cleanups.unshift(() => Promise.all([home.remove(), stop(app), server.close()]));
  const driver = await ENGINES[inject("engine")](home, port);
  cleanups.unshift(() => driver.quit().catch(() => {}));
  tab = new Tab(driver);
});
afterAll(async () => {
  for (const cleanup of cleanups) await cleanup();
});

test.each(Object.entries(PAGES))("%s opens", async (path, words) => {
  await tab.open(urlOf(path));
  await tab.sees(words);
  await tab.settles();
});

describe.each(["es", "zh"])("in %s", (language) => {
  test.for(Object.keys(PAGES))("%s opens", { tags: "extended" }, async (path) => {
    await tab.open(urlOf(path, language));
    await tab.sees(speaker(language)("Trade"));
    await tab.settles();
  });
});

test("an error of the page fails a test", async () => {
  await tab.open(urlOf("/pay"));
  const fail = () => dispatchEvent(new ErrorEvent("error", { message: "Deliberate" }));
  await expect(tab.until(fail)).rejects.toThrow(/^Deliberate/);
});

test("a mint ends with the focus on its receipt", async () => {
  await tab.open(urlOf("/mint?way=mint&pay=USDC"));
  await tab.sees("Enter an amount");
  await tab.type("form input", "12.5");
  await tab.press("Mint 12.5 USDM");
  await tab.press("Confirm");
  await tab.sees("You minted 12.5 USDM for 12.5 USDC");
  await tab.until(() => document.querySelector("form .note.good")?.parentElement === document.activeElement);
});

describe("an invoice's link", () => {
  beforeAll(async () => {
    await marsd("tx treasury mint 100USDC --from minter --yes");
    await marsd("keys add till");
    await marsd("tx payments open Cafe --till till --from staker --yes");
  });

  test.each(["en", "es", "zh"])("opens and is paid in %s", async (language) => {
    const say = speaker(language);
    const link = await marsd(
      `invoice 4.5USDM --merchant 1 --id ${language} --till till --page http://127.0.0.1:${port}/ --quiet`,
    );
    await tab.open(urlOf(link, language));
    await tab.sees("Cafe");
    await tab.press(say("Pay {amount}", { amount: "4.50 USDM" }));
    await tab.press(say("Confirm"));
    await tab.until(() => document.querySelector(".payment > p[role=status] b") !== null);
    await tab.until(() => document.activeElement !== document.body);
  });
});

test("Send outlasts the browser's limit on changes of the address", { tags: "extended" }, async () => {
  const memo = "x".repeat(250);
  await tab.open(urlOf("/send?pay=1USDM"));
  await tab.type("#memo", memo);
  await tab.until((typed) => location.search.includes(typed), memo);
});
