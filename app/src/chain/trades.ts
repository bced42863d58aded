// The recent trades of a pool, from the events of the swap contract.

import { type AssetAmount, type Network, protocolEvents } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
import { max } from "../money/amount";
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
  /** The most LP tokens that the pool had in that time. Undefined if it had too many withdrawals to tell. */
  peakSupply: bigint | undefined;
};

export async function tradesOf(
  live: Live,
  network: Network,
  { pool, opened, lp_supply }: PoolResponse,
): Promise<Trades> {
  const contract = network.address("swap");
  const { earliest, latest } = await keptBlocks(live);
  const day = await recentBlocks(live, { earliest, latest }, DAY);
  const timeOf = async (height = 0) => (await blockTime(live, height)) ?? 0;

  /** The pool's events of one kind, newest first. None is missing after the time `since`. */
  async function eventsOf(kind: "mars_hop" | "mars_liquidity_removed") {
    const found = await searchTransactions(
      live,
      `wasm-${kind}.pool='${pool}' AND wasm-${kind}._contract_address='${contract}' AND tx.height>${day.after}`,
      1,
      MAX_TRANSACTIONS,
    );
    const all = found.flatMap(({ height, tx_result }) =>
      protocolEvents(tx_result.events)
        .filter(
          ({ name, attributes }) =>
            name === kind && attributes._contract_address === contract && attributes.pool === String(pool),
        )
        .reverse()
        .map(({ attributes }) => ({ height: Number(height), attributes })),
    );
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
    return { events: all.slice(0, count), since };
  }

  const [hops, withdrawals] = await Promise.all([eventsOf("mars_hop"), eventsOf("mars_liquidity_removed")]);
  // The supply peaks either now, or just before a withdrawal.
  const supplies = withdrawals.events.map(
    ({ attributes: { lp = 0, lp_supply: left = 0 } }) => BigInt(left) + BigInt(lp),
  );
  return {
    recent: hops.events.map(
      ({
        height,
        attributes: { offer = "", offered = 0, ask = "", received = 0, fee = 0, protocol_fee = 0 },
      }) => ({
        height,
        paid: { asset: network.assetOf(offer), amount: BigInt(offered) },
        got: { asset: network.assetOf(ask), amount: BigInt(received) },
        kept: { asset: network.assetOf(ask), amount: BigInt(fee) - BigInt(protocol_fee) },
      }),
    ),
    seconds: Math.round(latest.time - hops.since),
    peakSupply: withdrawals.since > hops.since ? undefined : max(BigInt(lp_supply), ...supplies),
  };
}
