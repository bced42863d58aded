// Transactions as CometBFT returns them.

import type { Events } from "./schema/events.js";
import { decodeFields, fromBase64, toText } from "./wire.js";

export type Event = { type: string; attributes: readonly { key: string; value: string }[] };
export type TxResult = { code: number; codespace?: string; log: string; events: Event[]; gas_used?: string };
/** `tx` has the signed bytes, in base64. */
export type Transaction = { hash: string; height: string; tx_result: TxResult; tx?: string | undefined };

/**
 * Whether a transaction used its sequence and paid its fee. Any other failure proves nothing: a proposer can list the
 * same bytes before or after their success, and the index keeps the last result.
 */
export const usedItsSequence = ({ code, events }: TxResult): boolean => !code || events?.length > 0;

/**
 * The memo of a transaction in base64; like the chain, the last of several. A sender can nest unknown fields 10,000
 * deep, which takes CosmJS's decoder most of the stack. This one needs none.
 */
export function memoOf(tx: string): string {
  const body = decodeFields(fromBase64(tx)).get(1)?.at(-1);
  return toText(body && decodeFields(body).get(2)?.at(-1));
}

/** The attributes of an event by name. */
export const attributesOf = (event: Event): Record<string, string> =>
  Object.fromEntries(event.attributes.map(({ key, value }) => [key, value]));

/** The events of the protocol's contracts, by their names in the schema. */
export const protocolEvents = (events: Event[]) =>
  events
    .filter((event) => event.type.startsWith("wasm-mars_"))
    .map((event) => ({ name: event.type.slice("wasm-".length), attributes: attributesOf(event) }));

/** The events of one kind that a contract emitted. Its address matters, because any contract can use any name. */
export const findEvents = <N extends keyof Events>(
  events: readonly Event[],
  contract: string,
  name: N,
): Events[N][] =>
  events
    .filter(({ type }) => type === `wasm-${name}`)
    .map(attributesOf)
    .filter((attributes) => attributes._contract_address === contract) as Events[N][];
