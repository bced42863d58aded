// Past transactions, from the node's own index of events.

import { type Network, protocolEvents, type Transaction, usedItsSequence } from "mars-sdk";

import type { Live } from "./live";

type Found = { txs: Transaction[]; total_count: string };

/** Replaces the results of copies. Their heights stay, because the index sorts its pages by them. */
const withPaidResults = (live: Live, { txs }: Found): Promise<Transaction[]> =>
  Promise.all(
    txs.map(async (listed) => {
      if (usedItsSequence(listed.tx_result)) return listed;
      const { paidListing } = await import("./listings");
      return { ...(await paidListing(live, listed)), height: listed.height };
    }),
  );

/** The transactions that match a query of CometBFT's index, newest first. */
export async function searchTransactions(
  live: Live,
  query: string,
  page = 1,
  size = 30,
): Promise<Transaction[]> {
  const params = { query, page: String(page), per_page: String(size), order_by: "desc", prove: false };
  try {
    return await withPaidResults(live, await live.rpc.batched<Found>("tx_search", params));
  } catch (error) {
    // CometBFT treats a page after the last one as an error.
    if (page > 1 && /page should be within/.test((error as Error).message)) return [];
    throw error;
  }
}

/** Finds what others did to a borrower's loans. Any contract can emit events with these names. */
export const loanSearch = (
  network: Network,
  name: "mars_liquidated" | "mars_repaid",
  borrower: string,
): string =>
  `wasm-${name}.borrower='${borrower}' AND wasm-${name}._contract_address='${network.address("fixed-income")}'`;

export const incomingSearches = (address: string): string[] =>
  ["wasm.to", "transfer.recipient"].map((key) => `${key}='${address}'`);

/** Find what an account sent, the tokens and coins that it received, its orders, and what happened to its loans. */
export const accountSearches = (network: Network, address: string): string[] => [
  `message.sender='${address}'`,
  // Others can spend its tokens under an allowance.
  `wasm.from='${address}'`,
  ...incomingSearches(address),
  ...(network.has("gateway")
    ? [
        `wasm-mars_gateway_order.owner='${address}' AND wasm-mars_gateway_order._contract_address='${network.address("gateway")}'`,
      ]
    : []),
  ...(network.has("fixed-income")
    ? [loanSearch(network, "mars_liquidated", address), loanSearch(network, "mars_repaid", address)]
    : []),
];

/** A contract's events of one kind, oldest first: the newest, and others evenly spread over the whole history. */
export async function sampleEvents(
  live: Live,
  contract: string,
  name: string,
  count: number,
): Promise<Record<string, string>[]> {
  const query = `wasm-${name}._contract_address='${contract}'`;
  const newest = await live.rpc.call<Found>("tx_search", {
    query,
    page: "1",
    per_page: "1",
    order_by: "desc",
    prove: false,
  });
  const older = await Promise.all(
    spread(Number(newest.total_count), count)
      .slice(1)
      .map((page) => searchTransactions(live, query, page, 1)),
  );
  return [...(await withPaidResults(live, newest)), ...older.flat()]
    .reverse()
    .flatMap((transaction) => protocolEvents(transaction.tx_result.events))
    .filter((event) => event.name === name && event.attributes._contract_address === contract)
    .map((event) => event.attributes);
}

/** At most `count` of the numbers from 1 to `total`, with the first and the last: 1, 4, 7, 10. */
export function spread(total: number, count: number): number[] {
  if (total <= count) return Array.from({ length: total }, (_, at) => at + 1);
  return Array.from({ length: count }, (_, at) => 1 + Math.round((at * (total - 1)) / (count - 1)));
}
