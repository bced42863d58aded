import { expect, onTestFinished, test, vi } from "vitest";

import { hourlyRate } from "./rate-source";

test("a source is asked once an hour, and again after a failure", async () => {
  const timestamp = 1_800_000_000;
  let requests = 0;
  vi.stubGlobal("fetch", async () =>
    Response.json(
      ++requests === 1 ? { error: "quota" } : { base: "USD", timestamp, rates: { MXN: requests } },
    ),
  );
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const at = async (seconds: number) => {
    vi.setSystemTime((timestamp + seconds) * 1000);
    return (await hourlyRate("http://127.0.0.1/rates", "MXN")).value;
  };
  await expect(at(0)).rejects.toThrow("reports an error");
  expect([await at(0), await at(3_599), await at(3_600)]).toEqual(["2", "2", "3"]);
});
