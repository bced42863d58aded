import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";

import { newShop, pathOf, runningShop } from "./server.js";
import { listen } from "./surroundings.js";

async function newSource() {
  const source = { status: 200, base: "USD", rates: { MXN: 20, JPY: 100 }, requests: 0 };
  const url = await listen(() => {
    source.requests++;
    return Response.json({ ...source, timestamp: Math.floor(Date.now() / 1000) }, { status: source.status });
  });
  return { source, url };
}

test("one request serves all orders, and its rates outlast a restart, but not a change of source", async () => {
  const { source, url } = await newSource();
  const shop = await runningShop("--rate-source", url);
  const charge = async (currency: string) => {
    const { usdm, error } = await shop.order(`amount=100&currency=${currency}`);
    return usdm ?? error;
  };
  expect(await Promise.all(["MXN&id=7", "jpy"].map(charge))).toEqual(["5000000", "1000000"]);
  expect(await charge("EUR")).toContain("has no rate for EUR");
  expect(source.requests).toBe(1);

  source.rates.MXN = 25;
  await shop.start("--rate-source", url);
  expect(await Promise.all(["MXN&id=7", "MXN"].map(charge))).toEqual(["5000000", "4000000"]);
  source.status = 503;
  await shop.start("--rate-source", url);
  await shop.logs("responded with status 503");
  expect(await charge("MXN")).toBe("4000000");

  Object.assign(source, { status: 200, base: "EUR" });
  await shop.start("--rate-source", `${url}/other`);
  await shop.logs("does not have USD as its base");
  expect(await charge("MXN")).toContain("does not have USD as its base");
});

test("the server retries a source without waiting for an order", async () => {
  const { source, url } = await newSource();
  source.status = 503;
  await runningShop("--rate-source", url);
  await expect.poll(() => source.requests).toBeGreaterThan(1);
});

test("a rate is renewed every hour, and kept for seven days of an outage", async () => {
  const { source, url } = await newSource();
  const { Rates } = await import(pathOf("../../shop/rates.mjs"));
  const rates = new Rates(url, join((await newShop()).folder, "rates.json"));
  const log = vi.spyOn(console, "error").mockReturnValue();
  onTestFinished(() => {
    vi.useRealTimers();
    log.mockRestore();
  });
  const at = async (seconds: number): Promise<string> => {
    vi.setSystemTime((1_800_000_000 + seconds) * 1000);
    return (await rates.of("MXN")).value;
  };
  await at(0);
  source.rates.MXN = 25;
  expect([await at(3_599), await at(3_600)]).toEqual(["20", "25"]);
  source.status = 429;
  const last = 3_600 + 7 * 86_400;
  expect(await at(last)).toBe("25");
  for (let order = 0; order < 10; order++) await expect(at(last + 1)).rejects.toThrow("status 429");
  expect(source.requests).toBe(4);
  source.status = 200;
  expect(await at(last + 2)).toBe("25");
});
