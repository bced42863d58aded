import type { ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { type Browser, type BrowserContext, chromium, type Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, inject } from "vitest";

import { BROWSER_ARGUMENTS, headlessPath } from "./browser";
import { Chain, type Ports } from "./chain";
import { WAIT_LIMIT } from "./limits";
import { start, stop } from "./processes";
import type { Script } from "./wallet";

export type Visitor = {
  /** Behaviour of the wallet; `null` for a browser without one, or a function that installs another. */
  wallet?: Partial<Script> | null | ((page: Page) => Promise<void>);
  width?: number;
  /** The browser's language and region. */
  locale?: string;
  theme?: "light" | "dark";
  /** Runs before the page loads, for example to intercept its requests. */
  prepare?: (page: Page) => Promise<void>;
};

/** A copy of the chain on which the setup has deployed the protocol and reported prices. */
export async function deployedChain(ports?: Ports): Promise<Chain> {
  const chain = await Chain.start(join(inject("stage"), "chain"), ports);
  await chain.dev("setInterval", { milliseconds: 300 });
  return chain;
}

export type AnyChain = {
  rpc: string;
  /** Nodes of other chains that the app may ask. */
  others?: string[];
  stop(): Promise<void>;
};

/** A chain with the protocol, a server of the app, and a browser. */
export class Stage<C extends AnyChain = Chain> {
  readonly chain: C;
  readonly url: string;
  /** The same app under a host name, which passkeys need. */
  readonly namedUrl: string;
  /** The file that the browser's camera plays. */
  readonly camera: string;
  private readonly app: ChildProcess | undefined;
  private readonly browser: Browser;
  private readonly contexts: BrowserContext[] = [];
  /** Console errors, and requests to any other server than the app and its node. */
  readonly faults: string[] = [];

  private constructor(chain: C, url: string, browser: Browser, camera: string, app?: ChildProcess) {
    this.chain = chain;
    this.url = url;
    this.namedUrl = url.replace("127.0.0.1", "localhost");
    this.camera = camera;
    this.browser = browser;
    this.app = app;
  }

  static async begin(ports?: Ports): Promise<Stage> {
    const chain = await deployedChain(ports);
    const [app, { app: url }] = await start<{ app: string }>(["app", "--port", "0"], chain.env);
    return Stage.of(chain, url, app);
  }

  /** With a chain and an app that run already. */
  static async of<C extends AnyChain>(chain: C, url: string, app?: ChildProcess): Promise<Stage<C>> {
    const camera = join(tmpdir(), `mars-camera-${randomUUID()}.y4m`);
    const args = [
      ...BROWSER_ARGUMENTS,
      // The headless shell cannot ask for the camera, and would refuse it.
      "--use-fake-ui-for-media-stream",
      "--use-fake-device-for-media-stream",
      `--use-file-for-fake-video-capture=${camera}`,
    ];
    const browser = await chromium.launch({ executablePath: headlessPath(), args, timeout: WAIT_LIMIT });
    return new Stage(chain, url, browser, camera, app);
  }

  /** Opens a page as a new visitor, whose wallet is already connected. */
  async open(
    path: string,
    { wallet = {}, width = 1280, theme = "light", locale = "en-US", prepare }: Visitor = {},
  ): Promise<Page> {
    const viewport = { width, height: width < 600 ? 740 : 800 };
    const context = await this.browser.newContext({
      viewport,
      locale,
      colorScheme: theme,
      reducedMotion: "reduce",
    });
    this.contexts.push(context);
    context.setDefaultTimeout(WAIT_LIMIT);
    const page = await context.newPage();
    page.on("console", (message) => {
      if (message.type() === "error") this.faults.push(message.text());
    });
    page.on("pageerror", (error) => this.faults.push(error.message));
    page.on("request", (request) => {
      const known = [this.url, this.namedUrl, this.chain.rpc, ...(this.chain.others ?? [])];
      const own = known.some((address) => request.url().startsWith(address));
      if (!own && !request.url().startsWith("blob:")) this.faults.push(`a request to ${request.url()}`);
    });
    if (typeof wallet === "function") await wallet(page);
    else if (wallet !== null) {
      await page.addInitScript(
        `window.script ??= ${JSON.stringify(wallet)}; localStorage["mars.wallet"] ??= "Keplr";`,
      );
      await page.addInitScript({ path: join(inject("stage"), "wallet.js") });
    }
    await prepare?.(page);
    await page.goto(new URL(path, this.url).href);
    return page;
  }

  async closePages(): Promise<void> {
    for (const context of this.contexts.splice(0)) await context.close();
  }

  async end(): Promise<void> {
    await this.browser.close();
    await rm(this.camera, { force: true });
    await stop(this.app);
    await this.chain.stop();
  }
}

/** A stage for all tests of a file. Each starts from the same state of the chain and must end without faults. */
export function staged(): () => Stage {
  let stage: Stage | undefined;
  let snapshot: { id: number } | undefined;
  const get = () => {
    if (stage === undefined) throw new Error("The stage is not ready yet.");
    return stage;
  };
  beforeAll(async () => {
    stage = await Stage.begin();
    snapshot = await stage.chain.dev<{ id: number }>("snapshot");
  });
  afterEach(async () => {
    const { chain, faults } = get();
    await get().closePages();
    await chain.dev("revert", { ...snapshot });
    snapshot = await chain.dev<{ id: number }>("snapshot");
    expect(faults.splice(0)).toEqual([]);
  });
  afterAll(() => stage?.end());
  return get;
}
