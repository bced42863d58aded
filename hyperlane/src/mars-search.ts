import { latestBlock, type Mars, type Transaction } from "mars-sdk";

/** The most that a node returns at once. */
const PAGE = 100;
/** The most blocks in one search. */
const MAX_SPAN = 1_000_000;

type Found = { txs: Transaction[]; total_count: string };

/**
 * The transactions above a height in which the Hyperlane contract emitted an event, oldest first. A node loads all
 * matches anew for every page, so this asks for ranges of blocks that fit on one.
 */
export async function transactionsWith(
  { rpc, network }: Mars,
  event: string,
  after = 0n,
): Promise<Transaction[]> {
  const emitted = `wasm-${event}._contract_address='${network.address("hyperlane")}'`;
  const { height: latest } = await latestBlock(rpc);

  async function between(low: number, high: number, span: number): Promise<Transaction[]> {
    const parts: Transaction[][] = [];
    for (let from = low; from < high; from += span) parts.push(await read(from, Math.min(from + span, high)));
    return parts.flat();
  }

  async function read(low: number, high: number): Promise<Transaction[]> {
    // The last range is open, because `latest` may come from a node that lags.
    const query = `${emitted} AND tx.height>${low}${high < latest ? ` AND tx.height<=${high}` : ""}`;
    const ask = (page: number): Promise<Found> =>
      rpc.call("tx_search", { query, page: `${page}`, per_page: `${PAGE}`, order_by: "asc" });
    const { txs, total_count } = await ask(1);
    const pages = Math.ceil(Number(total_count) / (txs.length || PAGE));
    if (pages > 1 && high - low > 1) return between(low, high, Math.ceil((high - low) / (2 * pages)));
    for (let page = 2; page <= pages; page++) txs.push(...(await ask(page)).txs);
    return txs;
  }

  return between(Number(after), latest, MAX_SPAN);
}
