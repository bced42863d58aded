// Past transactions, from the node's own index of events.

import { type Network, type Transaction, usedItsSequence } from "mars-sdk";

import type { Live } from "./live";
import { type NarrowSearch, type Search, searchIndex } from "./search";

/** The transactions that match a search, newest first. */
export async function searchTransactions(
  live: Live,
  query: Search,
  page = 1,
  size = 30,
): Promise<Transaction[]> {
  return Promise.all(
    (await searchIndex(live, query, page, size)).map(async (listed) => {
      if (usedItsSequence(listed.tx_result)) return listed;
      const { paidListing } = await import("./listings");
      // A copy's height stays, because the index sorts its pages by it.
      return { ...(await paidListing(live, listed)), height: listed.height };
    }),
  );
}

/** Finds what others did to a borrower's loans. Any contract can emit events with these names. */
export const loanSearch = (
  network: Network,
  name: "mars_liquidated" | "mars_repaid",
  borrower: string,
): NarrowSearch =>
  `wasm-${name}.borrower='${borrower}' AND wasm-${name}._contract_address='${network.address("fixed-income")}'`;

export const incomingSearches = (address: string): NarrowSearch[] => [
  `wasm.to='${address}'`,
  `transfer.recipient='${address}'`,
];

/** Find what an account sent, the tokens and coins that it received, its orders, and what happened to its loans. */
export const accountSearches = (network: Network, address: string): NarrowSearch[] => [
  `message.sender='${address}'`,
  // Others can spend its tokens under an allowance.
  `wasm.from='${address}'`,
  ...incomingSearches(address),
  ...(network.has("gateway")
    ? [
        `wasm-mars_gateway_order.owner='${address}' AND wasm-mars_gateway_order._contract_address='${network.address("gateway")}'` as const,
      ]
    : []),
  ...(network.has("fixed-income")
    ? [loanSearch(network, "mars_liquidated", address), loanSearch(network, "mars_repaid", address)]
    : []),
];
