// A node that scripts/bench chain measures.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { marsd } from "../marsd.ts";
import { home } from "./control.ts";
import { type BlockResults, batch, type Checked, rpc } from "./rpc.ts";

/** The most calls that stock wasmd takes in one request. */
const BATCH = 10;
/** A node that uses less than this share of a core only makes empty blocks. */
const IDLE = 0.3;

export async function poll(what: string, holds: () => Promise<unknown>): Promise<void> {
  for (const end = Date.now() + 120_000; !(await holds()); await sleep(20)) {
    assert.ok(Date.now() < end, `timed out waiting for ${what}`);
  }
}

export class Contender {
  readonly name: string;
  readonly #node: number;
  readonly #process: number;
  /** The first block that `results` has not returned. */
  #unread: number | undefined;

  constructor(name: string, node: number) {
    this.name = name;
    this.#node = node;
    this.#process = Number.parseInt(readFileSync(join(home, name, "run/mars-0"), "utf8"), 10);
  }

  suspend(): void {
    process.kill(this.#process, "SIGSTOP");
  }

  /** Lets a suspended node run during a task. */
  async awake<T>(task: () => Promise<T>): Promise<T> {
    process.kill(this.#process, "SIGCONT");
    const result = await task();
    this.suspend();
    return result;
  }

  /** The milliseconds of processor time that the node has used. */
  processor(): number {
    const [user, system] = readFileSync(`/proc/${this.#process}/stat`, "utf8").split(" ").slice(13, 15);
    return 10 * (Number(user) + Number(system));
  }

  /** Reports prices if they are due. A running keeper's watcher would take a tenth of the node's time. */
  async feed(): Promise<void> {
    // A keeper takes a node with an old block for halted. A block has the time of the previous one's votes.
    const suspendedAt = await this.height();
    await poll(`a recent block of ${this.name}`, async () => (await this.height()) > suspendedAt + 1);
    const client = join(home, this.name, "client");
    const env = { MARSD_HOME: client, MARSD_NETWORK: join(client, "network.json") };
    const { status, stderr } = await marsd(["keeper", "once", "feed"], undefined, env);
    assert.equal(status, 0, stderr);
  }

  /** Sends all lists at once, each in its order. Returns the last hash of each. */
  send(lists: string[][]): Promise<string[]> {
    return Promise.all(lists.map((txs) => this.#send(txs)));
  }

  /** The number of transactions in the mempool. */
  async waiting(): Promise<number> {
    return Number((await rpc<{ total: string }>(this.#node, "num_unconfirmed_txs")).total);
  }

  /** Waits until the mempool is empty, and these transactions are indexed. */
  async indexed(hashes: string[]): Promise<void> {
    await poll(`an empty mempool of ${this.name}`, async () => (await this.waiting()) === 0);
    const last = hashes.map((hash) => ({ hash }));
    await poll(`the last transactions on ${this.name}`, () =>
      batch(this.#node, "tx", last).catch(() => false),
    );
  }

  /** Keeps the blocks from now on for `results`. */
  async record(): Promise<void> {
    this.#unread ??= (await this.height()) + 1;
  }

  /** Sends the lists, and returns the milliseconds until they are indexed. */
  async run(lists: string[][]): Promise<number> {
    await this.record();
    const start = performance.now();
    await this.indexed(await this.send(lists));
    return performance.now() - start;
  }

  /** Lets the node finish its background work, such as compaction. Returns its processor time at that point. */
  async settle(): Promise<number> {
    let used = 0;
    await poll(`${this.name} to become idle`, async () => {
      used = this.processor();
      await sleep(1000);
      return this.processor() - used < 1000 * IDLE;
    });
    return used;
  }

  /** Returns the results of the recorded blocks, and ends the recording. */
  async results(): Promise<BlockResults[]> {
    const blocks = [];
    // The latest block may have no results yet. After `settle`, it is empty.
    const latest = await this.height();
    for (let height = this.#unread ?? latest; height < latest; height++) {
      blocks.push(await rpc<BlockResults>(this.#node, "block_results", { height: String(height) }));
    }
    this.#unread = undefined;
    return blocks;
  }

  async height(): Promise<number> {
    const { sync_info } = await rpc<{ sync_info: { latest_block_height: string } }>(this.#node, "status");
    return Number(sync_info.latest_block_height);
  }

  /** Returns the last hash, in Base64. */
  async #send(txs: string[]): Promise<string> {
    let last = "";
    for (let first = 0; first < txs.length; first += BATCH) {
      const calls = txs.slice(first, first + BATCH).map((tx) => ({ tx }));
      const answers = await batch<Checked & { hash: string }>(this.#node, "broadcast_tx_sync", calls);
      for (const { code, log, hash } of answers) {
        assert.equal(code, 0, `${this.name}: ${log}`);
        last = hash;
      }
    }
    return Buffer.from(last, "hex").toString("base64");
  }
}
