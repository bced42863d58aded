// What the tests need of a browser that Playwright cannot drive, because it only knows its own builds.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import type { AddressInfo, Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { vi } from "vitest";

import { WAIT_LIMIT } from "../limits";
import { stop } from "../processes";

export type Driver = {
  go(url: string): Promise<unknown>;
  /** Runs the body of a function in the page. */
  execute(script: string, args: unknown[]): Promise<unknown>;
  quit(): Promise<unknown>;
};

/** Starts a browser that sends all requests for other machines to this local port. */
export type Launch = (home: Home, proxyPort: number) => Promise<Driver>;

export const TIMEOUTS = { pageLoad: WAIT_LIMIT, script: WAIT_LIMIT };

export const retry = <T>(attempt: () => Promise<T>): Promise<T> =>
  vi.waitFor(attempt, { timeout: WAIT_LIMIT, interval: 100 });

/** Listens on a free port, and returns it. */
export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

/** A temporary home folder, and the processes that run in it. */
export class Home {
  readonly path: string;
  private readonly children: ChildProcess[] = [];

  private constructor(path: string) {
    this.path = path;
  }

  static create = async (): Promise<Home> => new Home(await mkdtemp(join(tmpdir(), "mars-browser-")));

  /** The process does not inherit the environment, which may name the user's display, profile or proxy. */
  async start(program: string, args: string[], env: Record<string, string> = {}): Promise<ChildProcess> {
    const child = spawn(program, args, {
      env: { PATH: process.env.PATH, HOME: this.path, LANG: "C.UTF-8", ...env },
      stdio: ["ignore", "pipe", "inherit"],
    });
    await once(child, "spawn");
    child.stdout.resume();
    this.children.unshift(child);
    return child;
  }

  async remove(): Promise<void> {
    for (const child of this.children) await stop(child);
    await rm(this.path, { recursive: true, force: true, maxRetries: 10 });
  }
}
