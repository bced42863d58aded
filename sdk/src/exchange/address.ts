import { bech32 } from "@scure/base";

import type { Network } from "../network.js";

/** An address of this chain in lower case. A mistyped one would never show a deposit, so its checksum counts. */
export function checkedAddress(network: Network, text: string): string {
  const address = text.toLowerCase();
  if (network.isAddress(address) && bech32.decodeUnsafe(address)) return address;
  throw new RangeError(`"${text}" is not an address on ${network.file.chain_id}.`);
}
