// What the pages that people see first cost on a phone: `tests/app speed`. Other processes on the machine distort
// times, so those are only printed.

import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { violations } from "./accessibility";
import { press, sees } from "./act";
import { BROWSER_ARGUMENTS, browserPath } from "./browser";
import { speaker } from "./languages";
import { coldVisit, layoutShift, trafficIn } from "./meter";
import { openPhone } from "./phone";
import { call } from "./processes";
import { Stage } from "./stage";

/** What Core Web Vitals count as good. */
const MAX_SHIFT = 0.1;

let stage: Stage;
const marsd = async (line: string) => (await stage.chain.marsd(...line.split(" "))).trim();

beforeAll(async () => {
  stage = await Stage.begin();
  const file = await stage.chain.network();
  // As on the Mars chain.
  await stage.chain.writeNetwork({ ...file, mars: { ...file.mars, convert: true } });
  // A new block would repeat queries, and the more often the slower the machine is.
  await stage.chain.dev("setAutomine", { on: true });
  // Into the launch.
  await stage.chain.advance(60);
  await marsd("tx treasury mint 200USDC --from minter --yes");
  await marsd("keys add till");
  await marsd("tx payments open Cafe --till till --from staker --yes");
});
afterEach(() => stage.closePages());
afterAll(() => stage.end());

/** The first page of a passkey wallet with 20 USDM. */
async function openWallet(locale: string): Promise<{ page: Page; address: string }> {
  const say = speaker(locale);
  const { page } = await openPhone(stage, "/", { locale });
  await press(page, say("Connect wallet"));
  await press(page, say("Create a wallet"));
  await press(page, say("Receive"));
  const address = await page.getByRole("dialog").locator(".address").innerText();
  await marsd(`tx bank send ${address} 20USDM --from minter --yes`);
  await page.reload();
  await sees(page, /20\.00/);
  return { page, address };
}

type Budget = { kB: number; trips: number };

async function expectLight(page: Page, url: string, budget: Budget, ready: () => Promise<boolean>) {
  const { bytes, trips } = await coldVisit(page, url, ready);
  await page.waitForLoadState("networkidle");
  const shift = await layoutShift(page);
  console.log(`${bytes} bytes in ${trips.length} round trips, layout shift ${shift.toFixed(3)}`);
  expect.soft(bytes / 1000).toBeLessThanOrEqual(budget.kB);
  expect.soft(trips.length, trips.join("\n")).toBeLessThanOrEqual(budget.trips);
  expect.soft(shift).toBeLessThan(MAX_SHIFT);
  expect(await violations(page)).toEqual([]);
}

describe.each([
  { locale: "en-US", catalog: 0 },
  { locale: "es-MX", catalog: 15 },
])("with an empty cache, in $locale", ({ locale, catalog }) => {
  const say = speaker(locale);

  test("the first figure", async () => {
    const { page } = await openPhone(stage, "/", { locale });
    await expectLight(page, stage.namedUrl, { kB: 100 + catalog, trips: 4 }, () =>
      page.getByText(say("What backs it?")).first().isVisible(),
    );
  });

  test("an invoice that can be paid", async () => {
    const { page } = await openWallet(locale);
    const link = await marsd(
      `invoice 81MXN --rate 18 --merchant 1 --id ${locale} --till till --page ${stage.namedUrl}/ --quiet`,
    );
    const pay = page.getByRole("button", {
      name: say("Pay {amount}", { amount: "4.50 USDM" }),
      disabled: false,
    });
    const fee = page.getByText(/\b0\.0\d+\sUSDM/).first();
    const ready = async () => (await fee.isVisible()) && pay.isVisible();
    await expectLight(page, link, { kB: 320 + catalog, trips: 7 }, ready);
  });
});

test("an idle wallet loads 2 MB an hour, and a hidden one nothing", async ({ onTestFinished }) => {
  const { page, address } = await openWallet("en-US");
  await stage.chain.dev("setInterval", { milliseconds: 1000 });
  onTestFinished(() => stage.chain.dev("setAutomine", { on: true }));
  await page.waitForLoadState("networkidle");
  // Every timer comes round in two minutes.
  const { bytes, calls } = await trafficIn(page, 120);
  console.log(`${(30 * bytes) / 1e6} MB an hour, ${calls / 2} calls a minute`);
  expect.soft(30 * bytes).toBeLessThanOrEqual(2e6);

  const turn = (state: DocumentVisibilityState) =>
    page.evaluate((value) => {
      Object.defineProperties(document, {
        visibilityState: { value, configurable: true },
        hidden: { value: value === "hidden", configurable: true },
      });
      document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
    }, state);
  await turn("hidden");
  // A query in several steps may still be on its way.
  await expect.poll(async () => (await trafficIn(page, 2)).calls).toBe(0);
  await marsd(`tx bank send ${address} 7USDM --from minter --yes`);
  expect(await trafficIn(page, 45)).toEqual({ bytes: 0, calls: 0 });
  await turn("visible");
  await sees(page, /27\.00/);
});

type Report = {
  categories: Record<"performance" | "accessibility" | "best-practices", { score: number }>;
  audits: Record<string, { title: string; displayValue?: string }>;
};
const TIMES = ["first-contentful-paint", "largest-contentful-paint", "total-blocking-time"];

async function lighthouse(path: string): Promise<Report> {
  const flags = [
    "--headless=new",
    "--no-sandbox",
    "--host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'",
    ...BROWSER_ARGUMENTS,
  ];
  const options = ["--output=json", "--quiet", "--no-enable-error-reporting"];
  const output = await call(
    "npx",
    [
      "--yes",
      `lighthouse@${process.env.npm_package_config_lighthouse}`,
      stage.url + path,
      "--only-categories=performance,accessibility,best-practices",
      `--chrome-flags=${flags.join(" ")}`,
      ...options,
    ],
    { CHROME_PATH: browserPath() },
  );
  return JSON.parse(output) as Report;
}

test.each(["/", "/mint"])("%s in Lighthouse, as on a slow phone", async (path) => {
  await stage.chain.feed();
  for (let run = 0; run < 3; run++) {
    const { categories, audits } = await lighthouse(path);
    const times = TIMES.map((id) => `${audits[id]?.title} ${audits[id]?.displayValue}`);
    console.log(`performance ${Math.round(100 * categories.performance.score)}: ${times.join(", ")}`);
    expect(categories).toMatchObject({ accessibility: { score: 1 }, "best-practices": { score: 1 } });
  }
});
