// Follows the blocks of the first validator, so that many senders can wait for their transactions without polling.

import { setTimeout as sleep } from "node:timers/promises";

import { type BlockResults, rpc } from "./rpc.ts";

/** A node drops a transaction after ten blocks. The rest is for the lag of gossip, and of this reader. */
const PATIENCE = 20;

export interface Included {
  height: number;
  code: number;
  log: string;
  gasWanted: number;
  gasUsed: number;
}

export class Blocks {
  /** The transactions of each block so far. */
  readonly seen: Included[][] = [];
  readonly #awaited = new Map<string, { since: number; resolve: (found: Included | undefined) => void }>();
  readonly #following: Promise<void>;
  #stopped = false;

  constructor(first: number) {
    this.#following = this.#follow(first);
  }

  /** Waits for a transaction in Base64. Returns nothing if the nodes have dropped it. */
  find(tx: string): Promise<Included | undefined> {
    return new Promise((resolve) => this.#awaited.set(tx, { since: this.seen.length, resolve }));
  }

  stop(): Promise<void> {
    this.#stopped = true;
    return this.#following;
  }

  async #follow(first: number): Promise<void> {
    while (!this.#stopped) {
      const height = first + this.seen.length;
      const params = { height: String(height) };
      // A node stores a block before it executes it.
      const results = await rpc<BlockResults>(0, "block_results", params).catch(() => sleep(30));
      if (!results) continue;
      const included = (results.txs_results ?? []).map(({ code, log, gas_wanted, gas_used }) => ({
        height,
        code,
        log,
        gasWanted: Number(gas_wanted),
        gasUsed: Number(gas_used),
      }));
      const { block } = await rpc<{ block: { data: { txs: string[] } } }>(0, "block", params);
      const byBytes = new Map(block.data.txs.map((tx, index) => [tx, included[index]]));
      this.seen.push(included);
      for (const [tx, { since, resolve }] of this.#awaited) {
        if (!byBytes.has(tx) && this.seen.length <= since + PATIENCE) continue;
        resolve(byBytes.get(tx));
        this.#awaited.delete(tx);
      }
    }
  }
}
