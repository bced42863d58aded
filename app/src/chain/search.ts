// The only way to the node's index. CometBFT loads every match of a search before it cuts out a page.

import { type Transaction, Unreachable } from "mars-sdk";
import { t } from "../i18n";
import { LastingError, type Live } from "./live";

export type PacketReport = "write_acknowledgement" | "acknowledge_packet" | "timeout_packet";

/** Keys that name an account, an id or a signature. A contract, a pool or a channel has everybody's transactions. */
type NarrowKey =
  | `${"message" | "transfer" | "ibc_transfer"}.sender`
  | "transfer.recipient"
  | `wasm.${"from" | "to"}`
  | `wasm-mars_${"bridge_out" | "route_sent" | "liquidity_added"}.sender`
  | `wasm-mars_${"gateway_order" | "merchant"}.owner`
  | `wasm-mars_${"liquidated" | "repaid"}.borrower`
  | `${PacketReport}.packet_sequence`
  | "tx.signature";

/** May cover the whole history. The key comes first, because the node skips the other conditions if it has no match. */
export type NarrowSearch = `${NarrowKey}='${string}`;

/** Any other query needs a lower height, from `recentBlocks`. */
export type Search = NarrowSearch | `${string} AND tx.height>${number}`;

/** Browsers disagree on the name of a timeout, and a proxy may give up before they do. */
const timedOut = (error: unknown): boolean =>
  error instanceof Unreachable && /^(Timeout|Abort)Error|status 504$/.test(String(error.cause));

/** A page of the index's listings, newest first. */
export async function searchIndex(live: Live, query: Search, page = 1, size = 1): Promise<Transaction[]> {
  const tooSlow = (): Error =>
    new LastingError(t("The node took too long to search its history. Reload the page to try again."));
  if (live.abandoned.has(query)) throw tooSlow();
  const params = { query, page: String(page), per_page: String(size), order_by: "desc", prove: false };
  try {
    return (await live.rpc.batched<{ txs: Transaction[] }>("tx_search", params)).txs;
  } catch (error) {
    // CometBFT treats a page after the last one as an error.
    if (page > 1 && /page should be within/.test((error as Error).message)) return [];
    if (!timedOut(error)) throw error;
    // If this fails too, the connection is to blame, and the search deserves another attempt.
    await live.rpc.call("status");
    live.abandoned.add(query);
    throw tooSlow();
  }
}
