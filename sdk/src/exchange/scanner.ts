// Finds the deposits of many addresses in blocks. It never uses the index of transactions, which can have holes.

import type { Asset } from "../network.js";
import { latestBlock } from "../node.js";
import { NodeError } from "../rpc.js";
import { hashOf } from "../signing/follow.js";
import type { Chain } from "../signing/plan.js";
import { sleep } from "../sleep.js";
import { type Event, memoOf, type TxResult } from "../transaction.js";
import { checkedAddress } from "./address.js";
import { type Change, netChanges } from "./changes.js";

export type ScannedBlock = { height: number; changes: Change[] };

type Block = { block: { header: { chain_id: string }; data: { txs: string[] | null } } };
type Results = { txs_results: TxResult[] | null; finalize_block_events?: Event[] | null };

/** The events of a relayer's transaction. */
const RELAYED = ["recv_packet", "acknowledge_packet", "timeout_packet"];
/** The wait for a new block, or before another try, in milliseconds. */
const POLL = 1_000;
/** A node announces a block before it has the results, and the next node may lag. */
const TRIES = 10;
/** A node that shows no new block in this many polls gives way to the next in the network file. */
const PATIENCE = 20;

/**
 * Reads every change of some addresses' balances. A block costs one request, however many addresses there are. It
 * trusts its node, so compare your books with the balances.
 *
 * @example
 * ```ts
 * import { type Change, Scanner } from "mars-sdk/exchange";
 *
 * declare const addresses: string[];
 * declare const lastBooked: number;
 * declare function book(height: number, changes: Change[]): Promise<void>; // in one database transaction
 *
 * const scanner = new Scanner(mars, addresses, { assets: ["USDM", "XMS"] });
 * for await (const { height, changes } of scanner.blocks({ after: lastBooked })) await book(height, changes);
 * ```
 */
export class Scanner {
  private readonly chain: Chain;
  private readonly assets: Asset[];
  private readonly watched = new Set<string>();

  /** `assets` are symbols of the network file. Default: USDM. */
  constructor(chain: Chain, addresses: Iterable<string>, { assets = ["USDM"] }: { assets?: string[] } = {}) {
    this.chain = chain;
    this.assets = [...new Set(assets)].map((symbol) => chain.network.asset(symbol));
    for (const address of addresses) this.watch(address);
  }

  /** Adds an address for the blocks that are read from now on. Call it before you show the address to a customer. */
  watch(address: string): void {
    this.watched.add(checkedAddress(this.chain.network, address));
  }

  /**
   * Every block above `after`, in order, even one without changes. It waits for new blocks, and ends after the block
   * `until` or on `signal`. If ten tries cannot read a block, it throws: go on from the last block that you stored.
   */
  async *blocks(range: {
    after: number;
    until?: number;
    signal?: AbortSignal;
  }): AsyncGenerator<ScannedBlock> {
    const { after, until = Infinity, signal } = range;
    if (!Number.isSafeInteger(after) || after < 0)
      throw new RangeError(`after is ${JSON.stringify(after)}, but must be a whole number from 0.`);
    const { rpc } = this.chain;
    for (let [height, newest, polls] = [after + 1, 0, 0]; height <= until && !signal?.aborted; ) {
      if (height <= newest) {
        yield { height, changes: await this.patiently(() => this.changesIn(height)) };
        [height, polls] = [height + 1, 0];
        continue;
      }
      if (polls++ > 0) await sleep(POLL);
      if (polls % PATIENCE === 0) rpc.next();
      newest = (await this.patiently(() => latestBlock(rpc))).height;
    }
  }

  /** The changes in one block. Throws if the node lacks it or its results. Never skip a block then. */
  async changesIn(height: number): Promise<Change[]> {
    const { rpc, network } = this.chain;
    const params = { height: String(height) };
    const [{ block }, results] = await Promise.all([
      rpc.batched<Block>("block", params),
      rpc.batched<Results>("block_results", params),
    ]);
    if (block.header.chain_id !== network.file.chain_id)
      throw new NodeError(`The node runs ${block.header.chain_id}, not ${network.file.chain_id}.`);

    const net = (events?: Event[] | null) => netChanges(events ?? [], this.assets, this.watched);
    const ofTransactions = (block.data.txs ?? []).flatMap((tx, at) => {
      const result = results.txs_results?.[at];
      if (result === undefined) throw new NodeError(`The node lacks the results of block ${height}.`);
      // A failed transaction has only the events of its fee, and a repeated one has none.
      const changes = net(result.events);
      if (changes.length === 0) return [];
      const isRelayed = result.events.some(({ type }) => RELAYED.includes(type));
      const [id, memo] = [hashOf(tx), isRelayed ? "" : memoOf(tx)];
      return changes.map((change) => ({ id, ...change, memo }));
    });
    const ofChain = net(results.finalize_block_events).map((each) => ({
      id: `block-${height}`,
      ...each,
      memo: "",
    }));
    return [...ofTransactions, ...ofChain];
  }

  private async patiently<T>(ask: () => Promise<T>): Promise<T> {
    for (let tries = 1; ; tries++) {
      try {
        return await ask();
      } catch (error) {
        if (tries === TRIES) throw error;
      }
      this.chain.rpc.next();
      await sleep(POLL);
    }
  }
}
