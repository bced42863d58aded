import { allDates, allLoans, type LastPrices, lastPrice, type Network, type Querier } from "mars-sdk";
import type { DateResponse } from "mars-sdk/schema/fixed-income";
import { lendApr, lendable } from "../../actions/note-pool";
import { checkLoans, untilDust } from "../loans/bad-debt";

async function isSolvent(chain: Querier, network: Network, market: DateResponse): Promise<boolean> {
  const read = await chain.query(untilDust(allLoans(network, market.date)));
  const assets = read.loans.map(({ asset }) => network.assetOf(asset));
  const prices: LastPrices = new Map();
  await Promise.all(
    [...new Map(assets.map((asset) => [asset.key, asset]))].map(async ([key, asset]) => {
      const { price } = await chain.query(lastPrice(network, asset));
      if (price) prices.set(key, price);
    }),
  );
  const { bad, unread } = checkLoans(network, market, read, prices);
  return bad === 0n && unread === 0n;
}

/**
 * What `amount` earns in the maturity with the most to lend, among those without bad debt. Anybody could set the
 * highest rate, with a tiny pool of their own.
 */
export async function lendingOffer(
  chain: Querier,
  network: Network,
  amount: bigint,
  now: number,
): Promise<{ date: number; rate: bigint } | null> {
  const markets = (await chain.query(allDates(network))).dates
    .filter((market) => market.date > now && !market.closed && lendable(market, now) >= amount)
    .sort((a, b) => Number(b.notes) - Number(a.notes));
  for (const market of markets) {
    const rate = lendApr(market, now, amount);
    if (rate > 0n && (await isSolvent(chain, network, market))) return { date: market.date, rate };
  }
  return null;
}
