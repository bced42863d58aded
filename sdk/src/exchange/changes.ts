// Reads changes of balances, in coins and tokens together, from events.

import type { AssetAmount } from "../amount.js";
import type { Asset } from "../network.js";
import { attributesOf, type Event } from "../transaction.js";

/** `amount` is positive for a deposit, and negative for withdrawals, sweeps and fees. */
export type Change = AssetAmount & {
  /** The transaction's hash, or `block-N` for what the chain did by itself. It is unique with `address` and `asset`. */
  id: string;
  /** In lower case. */
  address: string;
  /** Empty for a relayer's transaction, which moves other people's money. */
  memo: string;
};

type Entry = [address: string | undefined, amount: bigint];

/** Reads one denom from a list like `5uusdc,7uusdm`. */
function amountOf(coins: string, denom: string | undefined): bigint {
  const found = coins.split(",").find((coin) => coin.replace(/^\d+/, "") === denom);
  return BigInt(found?.match(/^\d+/)?.[0] ?? 0);
}

function entriesOf(event: Event, { id, coin }: Asset): Entry[] {
  const { _contract_address, amount = "0", receiver, spender, owner, from, to } = attributesOf(event);
  const denom = "native" in id ? id.native : coin;
  if (event.type === "coin_received") return [[receiver, amountOf(amount, denom)]];
  if (event.type === "coin_spent") return [[spender, -amountOf(amount, denom)]];
  // Any contract can emit the events below, but only the chain can set this attribute.
  if (!("cw20" in id) || _contract_address !== id.cw20) return [];
  if (event.type === "wasm-mars_to_coins") return [[owner, -BigInt(amount)]];
  if (event.type === "wasm-mars_from_coins") return [[owner, BigInt(amount)]];
  if (event.type !== "wasm") return [];
  return [
    [to, BigInt(amount)],
    [from, -BigInt(amount)],
  ];
}

/** What the events add up to for each watched address and asset, unless that is 0, as for a conversion. */
export function netChanges(
  events: Event[],
  assets: Asset[],
  watched: ReadonlySet<string>,
): Omit<Change, "id" | "memo">[] {
  return assets.flatMap((asset) => {
    const sums = new Map<string, bigint>();
    for (const [text = "", amount] of events.flatMap((event) => entriesOf(event, asset))) {
      // An address is also valid in capitals.
      const address = text.toLowerCase();
      if (watched.has(address)) sums.set(address, (sums.get(address) ?? 0n) + amount);
    }
    return [...sums].flatMap(([address, amount]) => (amount === 0n ? [] : { address, asset, amount }));
  });
}
