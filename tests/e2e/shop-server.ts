// Runs examples/shop as a separate process.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import * as chain from "./chain.ts";
import { home, result } from "./marsd.ts";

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
  private child: ChildProcess | undefined;

  /** Registers a merchant of `minter` for the server's till key. */
  async register(...options: string[]): Promise<void> {
    const till = /--till (\w+)/.exec(await this.run())?.[1] ?? "";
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

  async booked({
    id,
  }: Order): Promise<{ paid: boolean; expired?: boolean; received?: string; refunded?: string }> {
    return JSON.parse(await (await fetch(`${this.url}/orders/${id}`)).text());
  }

  /** Returns the first line that the server prints. */
  private async run(...options: string[]): Promise<string> {
    await this.kill();
    const script = fileURLToPath(new URL("examples/shop/server.mjs", chain.repository));
    const child = spawn(process.execPath, [
      script,
      "--folder",
      this.folder,
      "--network",
      chain.networkFile,
      ...options,
    ]);
    this.child = child;
    let errors = "";
    child.stderr.on("data", (text) => (errors += text));
    return new Promise((resolve, reject) => {
      child.stdout.once("data", (text) => resolve(`${text}`.split("\n")[0] ?? ""));
      child.on("close", () => reject(new Error(errors)));
    });
  }
}
