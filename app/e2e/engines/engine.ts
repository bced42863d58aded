import { afterAll, beforeAll, inject } from "vitest";

import type { Chain } from "../chain";
import { start, stop } from "../processes";
import { deployedChain } from "../stage";
import { type Driver, Home, listen } from "./driver";
import { firefox } from "./firefox";
import { host } from "./host";
import { Tab } from "./tab";
import { webkit } from "./webkit";

const ENGINES = { webkit, firefox };

declare module "vitest" {
  interface ProvidedContext {
    engine: keyof typeof ENGINES;
  }
}

/** A chain, the app, and a tab in the project's engine, for all tests of a file. */
export function inEngine() {
  let chain: Chain;
  let port: number;
  let driver: Driver;

  const marsd = async (line: string) => (await chain.marsd(...line.split(" "))).trim();
  const origin = () => `http://127.0.0.1:${port}`;

  function urlOf(path: string, language = "en"): string {
    const url = new URL(path, origin());
    url.searchParams.set("lang", language);
    return url.href;
  }

  const cleanups: (() => unknown)[] = [];

  beforeAll(async () => {
    chain = await deployedChain();
    cleanups.unshift(() => chain.stop());
    // With blocks only for transactions, no price or invoice expires on a slow machine.
    await chain.dev("setAutomine", { on: true });
    const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
    const server = host(url);
    port = await listen(server);
    const home = await Home.create();
    cleanups.unshift(() => Promise.all([home.remove(), stop(app), server.close()]));
    driver = await ENGINES[inject("engine")](home, port);
    cleanups.unshift(() => driver.quit().catch(() => {}));
  });
  afterAll(async () => {
    for (const cleanup of cleanups) await cleanup();
  });
  return { tab: new Tab(() => driver), marsd, urlOf, origin };
}
