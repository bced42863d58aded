// The recent trades of a pool, from the events of the swap contract.

import { type AssetAmount, type Network, protocolEvents } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { searchTransactions } from "./history";
import type { Live } from "./live";
import { blockTime, keptBlocks, recentBlocks } from "./past";

const DAY = 86_400;
/** The most that a node returns at once. */
const MAX_TRANSACTIONS = 100;

/** `kept` is the part of the fee that stays in the pool. */
export type Trade = { height: number; paid: AssetAmount; got: AssetAmount; kept: AssetAmount };

export type Trades = {
  /** Every trade of the last `seconds`, newest first: a day, or less if the node's history or its response ends sooner. */
  recent: Trade[];
  seconds: number;
};

export async function tradesOf(
  live: Live,
  network: Network,
  { pool, opened }: PoolResponse,
): Promise<Trades> {
  const contract = network.address("swap");
  const { earliest, latest } = await keptBlocks(live);
  const day = await recentBlocks(live, { earliest, latest }, DAY);
  const found = await searchTransactions(
    live,
    `wasm-mars_hop.pool='${pool}' AND wasm-mars_hop._contract_address='${contract}' AND tx.height>${day.after}`,
    1,
    MAX_TRANSACTIONS,
  );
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
    day.since,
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
  return { recent: all.slice(0, count), seconds: Math.round(latest.time - since) };
}
