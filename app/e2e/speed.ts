// How fast the first pages are that people see. Other programs on the machine distort all times, so this has a job
// of its own, `app-speed`, and the best of several tries counts.

import { afterAll, beforeAll, expect, test } from "vitest";

import { call } from "./processes";
import { BROWSER_ARGUMENTS, browserPath, Stage } from "./stage";

const MINIMUM = { performance: 90, accessibility: 100, "best-practices": 100 };
type Category = keyof typeof MINIMUM;
type Report = {
  categories: Record<Category, { score: number; auditRefs: { id: string; weight: number }[] }>;
  audits: Record<string, { score: number | null; title: string; displayValue?: string }>;
};

let stage: Stage;
beforeAll(async () => {
  stage = await Stage.begin();
  await stage.chain.feed();
});
afterAll(() => stage.end());

async function measure(path: string): Promise<Report> {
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
      `--only-categories=${Object.keys(MINIMUM).join()}`,
      `--chrome-flags=${flags.join(" ")}`,
      ...options,
    ],
    { CHROME_PATH: browserPath() },
  );
  return JSON.parse(output) as Report;
}

/** Categories below their minimum, with the audits that cost points. */
function shortcomings({ categories, audits }: Report): string[] {
  return (Object.keys(MINIMUM) as Category[]).flatMap((name) => {
    const { score, auditRefs } = categories[name];
    console.log(`${name}: ${Math.round(score * 100)}`);
    if (score * 100 >= MINIMUM[name]) return [];
    const costly = auditRefs.filter(({ id, weight }) => weight > 0 && (audits[id]?.score ?? 1) < 0.9);
    const details = costly.map(({ id }) => `${audits[id]?.title} ${audits[id]?.displayValue ?? ""}`.trim());
    return [`${name} ${Math.round(score * 100)}: ${details.join(", ")}`];
  });
}

const PAGES = ["/", "/mint"];

test.each(PAGES)("%s in Lighthouse, as on a slow phone", { retry: 2 }, async (path) => {
  expect(shortcomings(await measure(path))).toEqual([]);
});

test.each(PAGES)("%s shows its figures or its form within a second", { retry: 4 }, async (path) => {
  const page = await stage.open(path, { wallet: null });
  await page
    .getByText(/1 USDM pays|You pay/)
    .first()
    .waitFor();
  const time = await page.evaluate(() => performance.now());
  await stage.closePages();
  expect(time).toBeLessThan(1_000);
});
