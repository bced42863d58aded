import type { Mars, Transaction } from "mars-sdk";

/** The transactions above a height in which the Hyperlane contract emitted an event, oldest first. */
export async function transactionsWith(
  { rpc, network }: Mars,
  event: string,
  after = 0n,
): Promise<Transaction[]> {
  const query = `wasm-${event}._contract_address='${network.address("hyperlane")}' AND tx.height>${after}`;
  const found: Transaction[] = [];
  for (let page = 1, total = 1; found.length < total; page++) {
    const result = await rpc.call<{ txs: Transaction[]; total_count: string }>("tx_search", {
      query,
      page: `${page}`,
      order_by: "asc",
    });
    found.push(...result.txs);
    total = Number(result.total_count);
  }
  return found;
}
