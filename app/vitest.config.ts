import { defineConfig } from "vitest/config";

import vite from "./vite.config.ts";

const inBrowser = (name: string, files: string, globalSetup = "e2e/setup.ts") => ({
  test: {
    name,
    include: [files],
    globalSetup,
    testTimeout: 400_000,
    hookTimeout: 120_000,
    maxWorkers: 2,
  },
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
          testTimeout: 120_000,
        },
      },
      inBrowser("browser", "e2e/*.test.ts"),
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
          testTimeout: 400_000,
          hookTimeout: 1_800_000,
        },
      },
      inBrowser("release", "e2e/release.ts"),
    ],
  },
});
