// Reads everything that a merchant was paid and has refunded.

import type { Network } from "../network.js";
import { latestBlock, runQuery } from "../node.js";
import type { Query } from "../query.js";
import { NodeError, type Rpc } from "../rpc.js";
import type { PaymentResponse, RefundResponse } from "../schema/payments.js";

export type Ledger = {
  /** The lists have everything that happened before this time, in Unix seconds. */
  time: number;
  payments: PaymentResponse[];
  refunds: RefundResponse[];
};

type Page = { merchant: number; start_after: number; limit: number };

const isOutOfGas = (error: unknown) => error instanceof NodeError && error.message.includes("out of gas");

/**
 * A node may prune a block before a long list has been read, so each page comes from the newest one. Both lists only
 * grow, and refunds are read last, so every dated refund that counts in a payment's `refunded` is among them.
 */
export async function readLedger(rpc: Rpc, network: Network, merchant: number): Promise<Ledger> {
  let { height, time } = await latestBlock(rpc);

  /** Never goes back to an earlier block, as a load balancer with a lagging node would. */
  async function ask<T>(query: Query<T>): Promise<T> {
    const newest = await runQuery(rpc, query);
    if (newest.height < height) return (await runQuery(rpc, query, height)).value;
    height = newest.height;
    return newest.value;
  }

  /** Entries are numbered from 1, without gaps. */
  async function list<T>(read: (page: Page) => Promise<T[]>): Promise<T[]> {
    const all: T[] = [];
    for (let limit = 100; ; ) {
      try {
        const entries = await read({ merchant, start_after: all.length, limit });
        all.push(...entries);
        if (entries.length < limit) return all;
      } catch (error) {
        if (limit === 1 || !isOutOfGas(error)) throw error;
        limit = Math.ceil(limit / 4);
      }
    }
  }

  // The lists of a merchant that does not exist would be empty.
  await ask(network.query("payments", { merchant: { merchant } }));
  const payments = await list(
    async (page) => (await ask(network.query("payments", { payments: page }))).payments,
  );
  const refunds = await list(
    async (page) => (await ask(network.query("payments", { refunds: page }))).refunds,
  );
  return { time, payments, refunds };
}
