// Several searches of the node's index as one list. The index has no OR, and transactions are large.

import type { Transaction } from "mars-sdk";
import { searchTransactions } from "./history";
import type { Live } from "./live";
import type { NarrowSearch } from "./search";

const PAGE = 10;
/** How many transactions are examined at most for each one that is wanted. */
const EXAMINED = 10;

type Cursor = {
  query: NarrowSearch;
  pages: number;
  newest: number;
  /** The search has been read down to this height; 0 once it is exhausted. */
  oldest: number;
};

/** Downloads older transactions only as they are needed, and from then on only new ones. */
export class Feed {
  private readonly live: Live;
  private readonly searches: Cursor[];
  private readonly found = new Map<string, Transaction>();
  private readonly after: number;

  /** It leaves out the blocks up to `after`. */
  constructor(live: Live, queries: NarrowSearch[], after = 0) {
    this.after = after;
    this.live = live;
    this.searches = queries.map((query) => ({
      query,
      pages: 0,
      newest: 0,
      oldest: Number.POSITIVE_INFINITY,
    }));
  }

  /** The newest `count` transactions that `keeps` accepts, without gaps, and whether there may be more. */
  async read(
    count: number,
    keeps: (transaction: Transaction) => boolean = () => true,
  ): Promise<{ transactions: Transaction[]; more: boolean }> {
    await Promise.all(this.searches.filter(({ pages }) => pages > 0).map((search) => this.newer(search)));
    for (;;) {
      const horizon = Math.max(0, ...this.searches.map(({ oldest }) => oldest));
      const sure = [...this.found.values()]
        .filter((each) => Number(each.height) >= horizon)
        .sort((a, b) => Number(b.height) - Number(a.height));
      const kept = sure.filter(keeps);
      if (horizon === 0 || kept.length >= count || sure.length >= count * EXAMINED)
        return { transactions: kept.slice(0, count), more: horizon > 0 || kept.length > count };
      await Promise.all(
        this.searches.filter(({ oldest }) => oldest === horizon).map((search) => this.older(search)),
      );
    }
  }

  private async older(search: Cursor): Promise<void> {
    const page = search.pages + 1;
    const heights = await this.fetch(search.query, this.after, page);
    search.pages = page;
    if (page === 1) search.newest = Math.max(this.after, ...heights);
    search.oldest = heights.length < PAGE ? 0 : Math.min(...heights);
  }

  private async newer(search: Cursor): Promise<void> {
    const heights = await this.fetch(search.query, search.newest, 1);
    search.newest = Math.max(search.newest, ...heights);
    // A full page may leave a gap below it, so the search continues from there.
    if (heights.length === PAGE) Object.assign(search, { pages: 1, oldest: Math.min(...heights) });
  }

  private async fetch(query: NarrowSearch, after: number, page: number): Promise<number[]> {
    const bounded: NarrowSearch = after > 0 ? `${query} AND tx.height>${after}` : query;
    const transactions = await searchTransactions(this.live, bounded, page, PAGE);
    for (const transaction of transactions) this.found.set(transaction.hash, transaction);
    return transactions.map(({ height }) => Number(height));
  }
}
