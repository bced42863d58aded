// The recent trades of a pool, from the events of the swap contract.

import { type AssetAmount, type Network, protocolEvents } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { searchTransactions } from "./history";
import type { Live } from "./live";
import { blockTime, keptBlocks } from "./past";

const DAY = 86_400;
/** The most that a node returns at once. */
const MAX_TRANSACTIONS = 100;

/** `kept` is the part of the fee that stays in the pool. */
export type Trade = { height: number; paid: AssetAmount; got: AssetAmount; kept: AssetAmount };

export type Trades = {
  /** Newest first. */
  all: Trade[];
  /** Every trade of the last `seconds`: a day, or less if the node's history or its response ends sooner. */
  recent: Trade[];
  seconds: number;
};

export async function tradesOf(
  live: Live,
  network: Network,
  { pool, opened }: PoolResponse,
): Promise<Trades> {
  const contract = network.address("swap");
  const query = `wasm-mars_hop._contract_address='${contract}' AND wasm-mars_hop.pool='${pool}'`;
  const [found, { earliest, latest }] = await Promise.all([
    searchTransactions(live, query, 1, MAX_TRANSACTIONS),
    keptBlocks(live),
  ]);
  const all = found.flatMap(({ height, tx_result }) =>
    protocolEvents(tx_result.events)
      .filter(
        ({ name, attributes }) =>
          name === "mars_hop" &&
          attributes._contract_address === contract &&
          attributes.pool === String(pool),
      )
      .reverse()
      .map(
        ({ attributes: { offer = "", offered = 0, ask = "", received = 0, fee = 0, protocol_fee = 0 } }) => ({
          height: Number(height),
          paid: { asset: network.assetOf(offer), amount: BigInt(offered) },
          got: { asset: network.assetOf(ask), amount: BigInt(received) },
          kept: { asset: network.assetOf(ask), amount: BigInt(fee) - BigInt(protocol_fee) },
        }),
      ),
  );

  const timeOf = async (height = 0) => (await blockTime(live, height)) ?? 0;
  const since = Math.max(
    latest.time - DAY,
    earliest.time > (opened ?? 0) + 1 ? earliest.time : 0,
    found.length === MAX_TRANSACTIONS ? await timeOf(Number(found.at(-1)?.height)) : 0,
  );
  // Events carry no time, and a binary search needs that of a few blocks only.
  let [count, end] = [0, all.length];
  while (count < end) {
    const middle = (count + end) >> 1;
    if ((await timeOf(all[middle]?.height)) > since) count = middle + 1;
    else end = middle;
  }
  return { all, recent: all.slice(0, count), seconds: Math.round(latest.time - since) };
}
