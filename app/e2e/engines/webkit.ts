// WebKitGTK, which shares Safari's engine, through WebDriver.

import { once } from "node:events";
import { createServer } from "node:net";
import { assert } from "vitest";

import { WAIT_LIMIT } from "../limits";
import { type Launch, listen, retry, TIMEOUTS } from "./driver";

export const webkit: Launch = async (home, proxyPort) => {
  // It has no headless mode.
  const { stdout } = await home.start("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-noreset"]);
  assert(stdout);
  const [display] = await once(stdout, "data", { signal: AbortSignal.timeout(WAIT_LIMIT) });

  const placeholder = createServer();
  const port = await listen(placeholder);
  await once(placeholder.close(), "close");
  await home.start("WebKitWebDriver", ["--host=127.0.0.1", `--port=${port}`], {
    DISPLAY: `:${Number(display)}`,
    WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    DBUS_SESSION_BUS_ADDRESS: "disabled:",
    NO_AT_BRIDGE: "1",
  });

  async function ask<T>(method: string, path: string, body?: object): Promise<T> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`WebKit: ${value.error}: ${value.message}`);
    return value;
  }

  const address = `127.0.0.1:${proxyPort}`;
  const proxy = { proxyType: "manual", httpProxy: address, sslProxy: address, noProxy: ["127.0.0.1"] };
  const capabilities = { alwaysMatch: { proxy, timeouts: TIMEOUTS } };
  const { sessionId } = await retry(() => ask<{ sessionId: string }>("POST", "/session", { capabilities }));
  const session = `/session/${sessionId}`;
  return {
    go: (url) => ask("POST", `${session}/url`, { url }),
    execute: (script, args) => ask("POST", `${session}/execute/sync`, { script, args }),
    quit: () => ask("DELETE", session),
  };
};
