// The story of story.test.ts on wasmd, where time passes by the clock. Run by `tests/app wasmd`.

import { type ChildProcess, spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { expect, test } from "vitest";

import { call, repository, stop } from "./processes";
import { Stage } from "./stage";
import { story } from "./story";

/** Added to the usual ports. */
const PORT_OFFSET = 2_300;

class Wasmd {
  readonly rpc = `http://127.0.0.1:${26_657 + PORT_OFFSET}`;
  private readonly home: string;
  private readonly process: ChildProcess;

  private constructor(home: string, process: ChildProcess) {
    this.home = home;
    this.process = process;
  }

  /** Starts the chain and the app; returns the address of the app too. */
  static async start(): Promise<[Wasmd, string]> {
    const home = await mkdtemp(join(tmpdir(), "mars-app-wasmd-"));
    const args = ["--engine", "wasmd", "--home", home, "--port-offset", String(PORT_OFFSET)];
    const child = spawn(`${repository}scripts/start`, args, { stdio: ["ignore", "pipe", "inherit"] });
    for await (const line of createInterface(child.stdout)) {
      const url = /^The web app: (.*)/.exec(line)?.[1];
      if (url !== undefined) return [new Wasmd(home, child), url];
    }
    throw new Error("scripts/start ended without a chain");
  }

  marsd = (...args: string[]) =>
    call("marsd", args, { MARSD_HOME: this.home, MARSD_NETWORK: join(this.home, "network.json") });

  private async time(): Promise<number> {
    const { result } = await (await fetch(`${this.rpc}/status`)).json();
    return Date.parse(result.sync_info.latest_block_time) / 1_000;
  }

  async advance(seconds: number): Promise<void> {
    const end = (await this.time()) + seconds;
    await expect.poll(() => this.time(), { interval: 500 }).toBeGreaterThan(end);
  }

  async stop(): Promise<void> {
    await stop(this.process);
    await rm(this.home, { recursive: true, force: true });
  }
}

test("the story on wasmd", async () => {
  const [chain, url] = await Wasmd.start();
  const stage = await Stage.of(chain, url);
  try {
    await story(await stage.open("/mint", { wallet: { account: "voter" } }), chain);
    expect(stage.faults).toEqual([]);
  } finally {
    await stage.end();
  }
});
