// Runs the shop server as a separate process.

import assert from "node:assert/strict";
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import * as chain from "./chain.ts";
import { home, result } from "./marsd.ts";

const SDK = fileURLToPath(new URL("sdk", chain.repository));

export interface Order {
  id: string;
  link: string;
  usdm: string;
  expiry: number;
}

export class ShopServer {
  readonly folder = mkdtempSync(join(home, "shop-"));
  merchant = "";
  url = "";
  private command = join(SDK, "shop/server.mjs");
  private child: ChildProcess | undefined;

  /** Installs the package's tarball in a project, and runs its command from then on. */
  async install(project: string): Promise<void> {
    const npm = (...args: string[]) =>
      promisify(execFile)("npm", [...args, "--ignore-scripts"], { cwd: project });
    const tarball = (await npm("pack", SDK, "--silent")).stdout.trim();
    await npm("install", `./${tarball}`, "--prefix", project, "--prefer-offline", "--no-audit");
    this.command = join(project, "node_modules/.bin/mars-shop");
  }

  /** The public key of its till. */
  async till(): Promise<string> {
    return /--till (\w+)/.exec(await this.run())?.[1] ?? "";
  }

  /** Registers a merchant of `minter` for the server's till key. */
  async register(...options: string[]): Promise<void> {
    const till = await this.till();
    const open = ["tx", "payments", "open", "Mars Cafe", "--till", till, ...options, "--from", "minter"];
    this.merchant = (await result<{ receipt: { merchant: string } }>(...open)).receipt.merchant;
  }

  async start(...options: string[]): Promise<void> {
    this.url = await this.run("--merchant", this.merchant, "--port", "0", ...options);
  }

  /** Ends the server as a crash would. */
  async kill(): Promise<void> {
    if (this.child?.kill("SIGKILL")) await once(this.child, "exit");
  }

  async order(fields: Record<string, string>): Promise<Order> {
    const response = await fetch(`${this.url}/orders?${new URLSearchParams(fields)}`, { method: "POST" });
    const body = await response.text();
    assert.equal(response.status, 201, body);
    return JSON.parse(body);
  }

  async booked({ id }: Order): Promise<{
    paid: boolean;
    expired?: boolean;
    taken?: boolean;
    received?: string;
    refunded?: string;
  }> {
    return JSON.parse(await (await fetch(`${this.url}/orders/${id}`)).text());
  }

  /** Returns the first line that the server prints. */
  private async run(...options: string[]): Promise<string> {
    await this.kill();
    const child = spawn(this.command, ["--folder", this.folder, "--network", chain.networkFile, ...options]);
    this.child = child;
    let errors = "";
    child.stderr.on("data", (text) => (errors += text));
    return new Promise((resolve, reject) => {
      child.stdout.once("data", (text) => resolve(`${text}`.split("\n")[0] ?? ""));
      child.on("close", () => reject(new Error(errors)));
    });
  }
}
