// A contract before 0.20.0 does not record which invoice was paid, but the paying transaction usually shows it. That
// catches two tills that chose the same id. It proves nothing against a payer who disguises the invoice.

import type { SignedInvoice } from "../invoice.js";
import type { Rpc } from "../rpc.js";
import { sleep } from "../sleep.js";
import { findEvents, type Transaction } from "../transaction.js";

/** A node indexes a block shortly after it has committed it. In milliseconds. */
const INDEX_WAITS = [0, 300, 700];
/** A message within a message, such as the hook of a cw20 transfer. A signature alone is longer than this. */
const EMBEDDED = /"([A-Za-z\d+/]{160}[A-Za-z\d+/]*)/g;
/** Only its first half, because anyone can negate the second. Quotes are escaped in the memo of an IBC packet. */
const SIGNATURE = /"signature[\\":\s]+([\da-f]{64})/gi;

/** The transaction that paid the invoice's id, in base64. Undefined if the node does not find it, or does not search. */
export async function payingTransaction(
  rpc: Rpc,
  { contract, invoice: { merchant, id } }: SignedInvoice,
): Promise<string | undefined> {
  // A condition on the merchant would make the node read all of its payments.
  const search = { query: `wasm-mars_payment.invoice='${id}'`, order_by: "desc", prove: false };
  const pays = ({ tx_result }: Transaction) =>
    findEvents(tx_result.events ?? [], contract, "mars_payment").some(
      (event) => event.merchant === `${merchant}` && event.invoice === id,
    );
  for (const wait of INDEX_WAITS) {
    await sleep(wait);
    const found = await rpc
      .call<{ txs?: (Transaction & { tx: string })[] }>("tx_search", search)
      .catch(() => undefined);
    const paying = found?.txs?.find(pays);
    if (paying || !found) return paying?.tx;
  }
  return undefined;
}

/** The signatures in every layer of an encoded message that names the id. */
function signaturesIn(encoded: string, id: string): string[] {
  // Text that only looks like base64 can have any length.
  const text = atob(encoded.slice(0, encoded.length - (encoded.length % 4)));
  const here = text.includes(`"${id}`) ? [...text.matchAll(SIGNATURE)].map(([, half = ""]) => half) : [];
  return [...here, ...[...text.matchAll(EMBEDDED)].flatMap(([, inner = ""]) => signaturesIn(inner, id))];
}

/** False if the transaction shows no invoice at all, as when a DAO executes a proposal. */
export function carriesOtherInvoice(transaction: string, { invoice, signature }: SignedInvoice): boolean {
  const found = signaturesIn(transaction, invoice.id);
  return found.length > 0 && !found.some((half) => signature.toLowerCase().startsWith(half.toLowerCase()));
}
