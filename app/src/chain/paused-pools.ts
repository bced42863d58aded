import type { Network, Query } from "mars-sdk";
import { decodeFields, encodeFields, fromHex, toText } from "mars-sdk/wire";

/** The swap contract's map of the switches that have ever been paused, with keys like `swap:3`. */
const SWITCHES = "\0\x08switches";
const ENTRIES = 20;

/** The keys of a response's entries (field 1) or of its next page (field 2), if they are in the map. */
const keysIn = (bytes: Uint8Array, field: 1 | 2) =>
  (decodeFields(bytes).get(field) ?? [])
    .map((each) => toText(decodeFields(each).get(1)?.[0]))
    .filter((key) => key.startsWith(SWITCHES));

/** The pools that have ever been paused. Third parties cannot add to these, but no query lists them. */
export function everPaused(
  network: Network,
  from = SWITCHES,
  before: { pool: number }[] = [],
): Query<typeof before> {
  const contract = network.address("swap");
  return {
    key: contract + from,
    path: "/cosmwasm.wasm.v1.Query/AllContractState",
    data: encodeFields(contract, fromHex(encodeFields(from, 0, ENTRIES))),
    read: (bytes) => [...before, ...keysIn(bytes, 1).map((key) => ({ pool: Number(key.split(":")[1]) }))],
    more: (found, bytes) => {
      const [next = ""] = keysIn(bytes, 2);
      return next > from ? everPaused(network, next, found) : undefined;
    },
    shownAs: { contract, message: { raw: from } },
  };
}
