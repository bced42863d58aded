import { defineConfig } from "vitest/config";

/** Only catches hangs: on a busy machine, any step can take minutes. */
const WAIT_LIMIT = 300_000;

export default defineConfig({
  test: {
    globalSetup: "test/setup.ts",
    pool: "threads",
    isolate: false,
    expect: { poll: { timeout: WAIT_LIMIT } },
    testTimeout: 3 * WAIT_LIMIT,
    hookTimeout: 3 * WAIT_LIMIT,
  },
});
