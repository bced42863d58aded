// Runs the shop server as a separate process, with a mock node and webhook.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished } from "vitest";

import { file } from "../network.js";
import { type Hook, type Merchant, nodeOf, webhook } from "./surroundings.js";

export const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
/** That of stored/0.18.0/till.pem. */
export const KEY = "0373dc76d3040adb2159a0150466981e325d97aee8ee8cdaf7622cda03dcb78d72";

type Reply = { status: number; id: string; link: string; usdm: string; expiry: number; error?: string };

export class TestShop {
  readonly merchant: Merchant = {
    key: KEY,
    payout: "mars1cafe",
    payments: [],
    refunds: [],
    time: 4_000_000_000, // ahead of the clock, so it alone decides an order's expiry
    served: { blocks: 0, payments: 0 },
  };
  readonly home = mkdtempSync(join(tmpdir(), "mars-shop-"));
  readonly folder = join(this.home, "shop");
  readonly journal = join(this.folder, "journal.jsonl");
  readonly hook: Hook;
  /** The size at which files stop growing, as `ulimit -f` takes it. */
  fileLimit = "unlimited";
  nodeFlags: string[] = [];
  script = pathOf("../../shop/server.mjs");
  url = "";
  errors = "";
  private child: ChildProcess | undefined;

  constructor(hook: Hook) {
    this.hook = hook;
  }

  listNodes(...addresses: string[]): void {
    const apis = { rpc: addresses.map((address) => ({ address })) };
    writeFileSync(join(this.home, "network.json"), JSON.stringify({ ...file, apis }));
  }

  /** Kills the server if it runs. Rejects with the exit code and the errors of one that does not start. */
  async start(...flags: string[]): Promise<void> {
    await this.kill();
    const command = [process.execPath, ...this.nodeFlags, this.script];
    const usual = `--network network.json --merchant 1 --port 0 --webhook ${this.hook.url}`.split(" ");
    const limited = ["-c", 'ulimit -f "$0" && exec "$@"', this.fileLimit];
    const child = spawn("sh", [...limited, ...command, ...usual, ...flags], { cwd: this.home });
    this.child = child;
    this.errors = "";
    child.stderr.on("data", (text) => {
      this.errors += text;
    });
    this.url = await new Promise((resolve, reject) => {
      child.stdout.once("data", (text) => resolve(`${text}`.split("\n")[0] ?? ""));
      child.on("close", (code) => reject(new Error(`exit ${code}: ${this.errors}`)));
    });
  }

  async kill(): Promise<void> {
    if (this.child?.kill("SIGKILL")) await once(this.child, "close");
  }

  async order(query = "usdm=1", body: string | null = null): Promise<Reply> {
    const response = await fetch(`${this.url}/orders?${query}`, { method: "POST", body });
    return { ...(await response.json()), status: response.status };
  }

  async get(id: string): Promise<Record<string, unknown>> {
    return (await fetch(`${this.url}/orders/${id}`)).json();
  }

  /** Without an expiry, it has no key either, like a payment that a contract before 0.20.0 stored. */
  pay({ id, usdm, expiry }: Pick<Reply, "id" | "usdm"> & { expiry?: number }, key = this.merchant.key): void {
    this.merchant.payments.push({
      invoice: id,
      payer: "mars1buyer",
      usdm,
      fee: "0",
      refunded: "0",
      time: Math.min(this.merchant.time, expiry ?? Infinity),
      ...(expiry && { expiry, key }),
    });
  }

  refund(invoice: string, usdm: bigint): void {
    const payment = this.merchant.payments.find((each) => each.invoice === invoice) ?? expect.unreachable();
    payment.refunded = `${BigInt(payment.refunded) + usdm}`;
    this.merchant.refunds.push({ ...payment, usdm: `${usdm}` });
  }

  /** Waits until the server has begun a poll, and then the next one. */
  async polled(): Promise<void> {
    const { served } = this.merchant;
    const next = served.blocks + 2;
    await expect.poll(() => served.blocks).toBeGreaterThanOrEqual(next);
  }

  /** Waits until the webhook has accepted exactly these events of an order, not counting repeats. */
  async hears(order: string, ...types: string[]): Promise<void> {
    const events = () =>
      new Map(this.hook.calls.map(({ headers, body }) => [headers["webhook-id"], JSON.parse(body)]));
    await expect
      .poll(() => [...events().values()].flatMap(({ id, type }) => (id === order ? type : [])))
      .toEqual(types);
  }

  /** Waits until the server has ended by itself. */
  async exits(code: number): Promise<void> {
    await expect.poll(() => this.child?.exitCode).toBe(code);
  }

  async logs(text: string): Promise<void> {
    await expect.poll(() => this.errors).toContain(text);
  }
}

export async function newShop(): Promise<TestShop> {
  const shop = new TestShop(await webhook());
  for (const name of ["till.pem", "webhook-secret"])
    cpSync(pathOf(`stored/0.18.0/${name}`), join(shop.folder, name));
  shop.listNodes(await nodeOf(shop.merchant));
  onTestFinished(async () => {
    await shop.kill();
    rmSync(shop.home, { recursive: true });
  });
  return shop;
}

export async function runningShop(...flags: string[]): Promise<TestShop> {
  const shop = await newShop();
  await shop.start(...flags);
  return shop;
}
