// A contract before 0.20.0 does not record which invoice was paid, but the paying transaction usually shows it. That
// catches two tills that chose the same id. It proves nothing against a payer who disguises the invoice.

import type { SignedInvoice } from "../invoice.js";
import { lacksIndex, type Rpc } from "../rpc.js";
import { sleep } from "../sleep.js";
import { findEvents, type Transaction } from "../transaction.js";

const RETRY_MS = 500;
/** A message within a message, such as the hook of a cw20 transfer. A signature alone is longer than this. */
const EMBEDDED = /"([A-Za-z\d+/]{160}[A-Za-z\d+/]*)/g;
/** Only its first half, because anyone can negate the second. Quotes are escaped in the memo of an IBC packet. */
const SIGNATURE = /"signature[\\":\s]+([\da-f]{64})/gi;

/**
 * The transaction that paid the invoice's id, in base64, or why there is none after `timeout` milliseconds. It keeps
 * asking, because a node may throttle, and indexes a block only after it has committed it.
 */
export async function payingTransaction(
  rpc: Rpc,
  { contract, invoice: { merchant, id } }: SignedInvoice,
  timeout: number,
): Promise<string | Error> {
  // A condition on the merchant would make the node read all of its payments.
  const search = { query: `wasm-mars_payment.invoice='${id}'`, order_by: "desc", prove: false };
  const pays = ({ tx_result }: Transaction) =>
    findEvents(tx_result.events ?? [], contract, "mars_payment").some(
      (event) => event.merchant === `${merchant}` && event.invoice === id,
    );
  let problem = new Error(`the node did not answer tx_search within ${timeout} ms`);
  let isOver = false;
  async function find() {
    for (; !isOver; await sleep(RETRY_MS)) {
      try {
        const { txs } = await rpc.call<{ txs?: (Transaction & { tx: string })[] }>("tx_search", search);
        const paying = txs?.find(pays);
        if (paying) return paying.tx;
        problem = new Error("the node does not find its transaction");
      } catch (error) {
        problem = error as Error;
        if (lacksIndex(error)) break;
      }
    }
    return problem;
  }
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      isOver = true;
      resolve(problem);
    }, timeout);
    void find()
      .then(resolve)
      .finally(() => clearTimeout(timer));
  });
}

/** The signatures in every layer of an encoded message that names the id. */
function signaturesIn(encoded: string, id: string): string[] {
  // Text that only looks like base64 can have any length.
  const text = atob(encoded.slice(0, encoded.length - (encoded.length % 4)));
  const here = text.includes(`"${id}`) ? [...text.matchAll(SIGNATURE)].map(([, half = ""]) => half) : [];
  return [...here, ...[...text.matchAll(EMBEDDED)].flatMap(([, inner = ""]) => signaturesIn(inner, id))];
}

/** Whether the transaction has this invoice or another. It may show none, as when a DAO executes a proposal. */
export function carriesInvoice(transaction: string, { invoice, signature }: SignedInvoice): boolean | Error {
  const found = signaturesIn(transaction, invoice.id);
  if (found.length === 0) return new Error("its transaction shows no invoice");
  return found.some((half) => signature.toLowerCase().startsWith(half.toLowerCase()));
}
