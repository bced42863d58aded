// Counts what a page takes from the network, in ways that a busy machine does not change.

import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import type { Page, Request } from "playwright-core";

/** A page has asked for all it can once it has been silent this long, which is longer than a form's delay. */
const SILENCE = 600;
const MAX_TURNS = 100;

export type Traffic = { bytes: number; calls: number };

type Call = { method: string; params: { path?: string } };

const callsOf = (request: Request): Call[] => [request.postDataJSON() ?? []].flat();

/** The size of a response's body on the wire. A node's is compressed as in nginx.conf. */
async function bytesOf(request: Request): Promise<number> {
  const response = await request.response();
  if (response === null) return 0;
  if (request.method() === "GET") return Number(response.headers()["content-length"]);
  const body = await response.body();
  return body.length < 256 ? body.length : gzipSync(body, { level: 1 }).length;
}

async function trafficOf(requests: Request[]): Promise<Traffic> {
  const sizes = await Promise.all(requests.map(bytesOf));
  return { bytes: sizes.reduce((sum, size) => sum + size, 0), calls: requests.flatMap(callsOf).length };
}

/** What a page asks for in so many seconds. */
export async function trafficIn(page: Page, seconds: number): Promise<Traffic> {
  const requests: Request[] = [];
  const note = (request: Request) => requests.push(request);
  page.on("request", note);
  await sleep(1000 * seconds);
  page.off("request", note);
  return trafficOf(requests);
}

/**
 * Loads a URL with an empty cache until the page is `ready`. Requests are held back until the page has nothing left to
 * do, and then answered together, which is one round trip. Handshakes are not counted.
 */
export async function coldVisit(
  page: Page,
  url: string,
  ready: () => Promise<boolean>,
): Promise<Traffic & { trips: string[] }> {
  await page.goto("about:blank");
  const held = new Map<Request, () => Promise<void>>();
  // Routing also turns the cache off.
  await page.route("**", (route) => void held.set(route.request(), () => route.continue()));
  const committed = page.goto(url, { waitUntil: "commit" });
  const answered: Request[] = [];
  const trips: string[] = [];
  let mayCall = false;
  for (let turn = 0; turn < MAX_TURNS; turn++) {
    for (let count = -1; count !== held.size; ) {
      count = held.size;
      await sleep(SILENCE);
      if (trips.length > 1) await page.evaluate(() => new Promise((idle) => requestIdleCallback(idle)));
    }
    if (trips.length > 1 && (await ready())) {
      await Promise.all([committed, page.unrouteAll()]);
      return { ...(await trafficOf(answered)), trips };
    }
    // Playwright answers the preflight of CORS itself, so the first calls wait a trip in its place.
    const due = [...held].filter(([request]) => mayCall || request.method() === "GET");
    const names = due.map(([request]) => nameOf(request));
    if (due.length < held.size) {
      names.push("preflight");
      mayCall = true;
    }
    // Polls come by the clock.
    if (names.some((name) => name !== "status")) trips.push(names.join(" "));
    await Promise.all(
      due.map(async ([request, release]) => {
        held.delete(request);
        answered.push(request);
        await release();
        await request.response();
      }),
    );
  }
  throw new Error(`The page is not ready after these round trips:\n${trips.join("\n")}`);
}

function nameOf(request: Request): string {
  const names = callsOf(request).map(({ method, params }) => basename(params.path ?? method));
  return [...new Set(names)].join() || basename(new URL(request.url()).pathname) || "/";
}

/** The sum of the page's layout shifts since it began to load. */
export const layoutShift = (page: Page): Promise<number> =>
  page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: "layout-shift", buffered: true });
    return observer.takeRecords().reduce((sum, entry) => sum + entry.toJSON().value, 0);
  });
