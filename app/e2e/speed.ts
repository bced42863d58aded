// How fast the first pages are that people see. Other programs on the machine distort all times, so this has a job
// of its own, `app-speed`, and the median of several tries counts.

import { afterAll, beforeAll, expect, test } from "vitest";
import { BROWSER_ARGUMENTS, browserPath } from "./browser";
import { call } from "./processes";
import { Stage } from "./stage";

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

/** Categories whose median is below their minimum, with the audits that cost points in that try. */
function shortcomings(reports: Report[]): string[] {
  return (Object.keys(MINIMUM) as Category[]).flatMap((name) => {
    const points = ({ categories }: Report) => Math.round(categories[name].score * 100);
    const middle = median(reports, points);
    console.log(`${name}: ${points(middle)}, the median of ${reports.map(points).join(", ")}`);
    if (points(middle) >= MINIMUM[name]) return [];
    const { categories, audits } = middle;
    const costly = categories[name].auditRefs.filter(
      ({ id, weight }) => weight > 0 && (audits[id]?.score ?? 1) < 0.9,
    );
    const details = costly.map(({ id }) => `${audits[id]?.title} ${audits[id]?.displayValue ?? ""}`.trim());
    return [`${name} ${points(middle)}: ${details.join(", ")}`];
  });
}

/** In milliseconds. */
async function loadTime(path: string): Promise<number> {
  const page = await stage.open(path, { wallet: null });
  await page
    .getByText(/1 USDM pays|You pay/)
    .first()
    .waitFor();
  const time = await page.evaluate(() => performance.now());
  await stage.closePages();
  return time;
}

/** One after another, so that they do not slow each other. */
async function tries<T>(count: number, run: () => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  while (results.length < count) results.push(await run());
  return results;
}

/** Of an odd number of results. */
const median = <T>(results: T[], value: (result: T) => number): T =>
  results.toSorted((a, b) => value(a) - value(b))[(results.length - 1) / 2] ?? expect.unreachable();

const PAGES = ["/", "/mint"];

test.each(PAGES)("%s in Lighthouse, as on a slow phone", async (path) => {
  expect(shortcomings(await tries(3, () => measure(path)))).toEqual([]);
});

test.each(PAGES)("%s shows its figures or its form within a second", async (path) => {
  const times = await tries(5, () => loadTime(path));
  const middle = median(times, (time) => time);
  console.log(`${Math.round(middle)} ms, the median of ${times.map(Math.round).join(", ")}`);
  expect(middle).toBeLessThan(1_000);
});
