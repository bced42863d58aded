import { defineConfig } from "vitest/config";

import { TEST_LIMIT, WAIT_LIMIT } from "./e2e/limits.ts";
import vite from "./vite.config.ts";

const limits = {
  testTimeout: TEST_LIMIT,
  hookTimeout: TEST_LIMIT,
  expect: { poll: { timeout: WAIT_LIMIT } },
};

const inBrowser = (name: string, files: string | string[], globalSetup = "e2e/setup.ts") => ({
  test: {
    name,
    include: [files].flat(),
    globalSetup,
    ...limits,
    maxWorkers: 2,
  },
});

const inEngine = (engine: "webkit" | "firefox") => ({
  test: { ...inBrowser(engine, ["e2e/engines/tour.ts", "e2e/extended/tour.ts"]).test, provide: { engine } },
});

export default defineConfig({
  ...vite,
  test: {
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: ["src/**/*.test.{ts,tsx}"],
          pool: "threads",
          isolate: false,
          ...limits,
        },
      },
      inBrowser("browser", ["e2e/*.test.ts", "e2e/extended/*.test.ts"]),
      inEngine("webkit"),
      inEngine("firefox"),
      inBrowser("long-history", "e2e/long-history.ts"),
      inBrowser("speed", "e2e/speed.ts"),
      inBrowser("screenshots", "e2e/screenshots.ts"),
      inBrowser("wasmd", "e2e/wasmd.ts"),
      inBrowser("network", "e2e/network.ts"),
      inBrowser("hyperlane", "e2e/hyperlane/*.test.ts", "e2e/hyperlane/setup.ts"),
      inBrowser("keplr", "e2e/keplr/*.test.ts"),
      {
        test: {
          name: "two-chains",
          include: ["e2e/keplr/two-chains.ts"],
          ...limits,
        },
      },
      {
        test: {
          name: "testnet",
          include: ["e2e/testnet/*.test.ts"],
          // The files share the deployer's account, and nginx's limits for one client.
          fileParallelism: false,
          // Node.js 20 has no WebSocket without it.
          execArgv: ["--experimental-websocket"],
          ...limits,
        },
      },
      inBrowser("release", "e2e/release.ts"),
    ],
  },
});
