// A proposer can list a transaction again. The copy fails without a fee, and replaces the result in the index.

import { type Transaction, type TxResult, usedItsSequence } from "mars-sdk";
import { decodeFields, decodeNumber, fromBase64, toBase64 } from "mars-sdk/wire";

import type { Live } from "./live";
import { searchIndex } from "./search";

const BODY = 1;
const SIGNATURES = 3;
const TIMEOUT_HEIGHT = 3;

/** The last block that can include a transaction; 0 if it does not expire. */
export function lastBlockOf({ tx = "" }: Transaction): number {
  try {
    return decodeNumber(decodeFields(fromBase64(tx)).get(BODY)?.[0] ?? new Uint8Array(), TIMEOUT_HEIGHT);
  } catch {
    // Blocks can also hold bytes that are not a transaction.
    return 0;
  }
}

/** The listing of a transaction that paid its fee, or else the given one. */
export async function paidListing(live: Live, listed: Transaction): Promise<Transaction> {
  if (usedItsSequence(listed.tx_result)) return listed;
  try {
    const beside = await inBlock(live, listed, listed.height);
    return beside ?? (await inBlock(live, listed, await heightOfEvents(live, listed))) ?? listed;
  } catch {
    // The node has pruned the block, or keeps no results.
    return listed;
  }
}

async function inBlock({ rpc }: Live, listed: Transaction, height: string): Promise<Transaction | undefined> {
  const [{ block }, { txs_results }] = await Promise.all([
    rpc.batched<{ block: { data: { txs: string[] } } }>("block", { height }),
    rpc.batched<{ txs_results: TxResult[] }>("block_results", { height }),
  ]);
  const tx_result = txs_results.find((each, at) => block.data.txs[at] === listed.tx && usedItsSequence(each));
  return tx_result && { ...listed, height, tx_result };
}

/** The index still has the original's events under their own height, but only a search can reveal it. */
async function heightOfEvents(live: Live, { tx = "", height }: Transaction): Promise<string> {
  const signature = decodeFields(fromBase64(tx)).get(SIGNATURES)?.[0] ?? new Uint8Array();
  let [before, by] = [0, Number(height)];
  // The first search covers all earlier blocks, so it is the only one if there is no original.
  for (let probe = by - 1; probe > before; probe = Math.floor((before + by) / 2)) {
    const txs = await searchIndex(live, `tx.signature='${toBase64(signature)}' AND tx.height<=${probe}`);
    if (txs.length > 0) by = probe;
    else before = probe;
  }
  return String(by);
}
