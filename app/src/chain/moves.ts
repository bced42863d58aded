// The listed assets that a transaction moved. Any contract can emit events, so only the bank's and a token's own count.

import { type Asset, type AssetAmount, attributesOf, type Event, type Network } from "mars-sdk";

/** A mint has no `from`, and a burn no `to`. */
export type Move = AssetAmount & { from: string | undefined; to: string | undefined };

/** The bank emits `message` events too, but only that of a signed message has an `action`. */
export const isSignedBy = (events: Event[], account: string | undefined): boolean =>
  events
    .filter(({ type }) => type === "message")
    .map(attributesOf)
    .some(({ action, sender }) => action !== undefined && sender === account);

/** An account converts its own balance to make a payment, which is no payment of its own. */
export function isTopUp(event: Event): boolean {
  const { owner, recipient = owner } = attributesOf(event);
  return /^wasm-mars_(to|from)_coins$/.test(event.type) && owner === recipient;
}

/** `unlisted`: further tokens that count. */
export function movesOf(network: Network, event: Event, unlisted: Asset[] = []): Move[] {
  const said = attributesOf(event);
  const { sender = "", recipient = "", amount = "" } = said;
  // The payment of the fee belongs to no message.
  if (event.type === "transfer" && said.msg_index !== undefined) {
    return [...amount.matchAll(/(\d+)([^,]+)/g)].flatMap(([, units = "", denom = ""]) => {
      const asset = network.knownAsset(network.assetOfCoin(denom).id);
      // Coins that go to or come from their own token only change their form.
      if (!asset || ("cw20" in asset.id && [sender, recipient].includes(asset.id.cw20))) return [];
      return { asset, amount: BigInt(units), from: sender, to: recipient };
    });
  }
  const cw20 = said._contract_address ?? "";
  const asset = network.knownAsset({ cw20 }) ?? unlisted.find(({ key }) => key === `cw20:${cw20}`);
  if (!asset || !/^\d+$/.test(amount)) return [];
  const sum = { asset, amount: BigInt(amount) };
  if (event.type === "wasm-mars_to_coins") return [{ ...sum, from: said.owner, to: recipient }];
  return event.type === "wasm" ? [{ ...sum, from: said.from, to: said.to }] : [];
}

/** What went between an account and others, without the network fee. */
export const movesFor = (network: Network, events: Event[], address: string, unlisted?: Asset[]): Move[] =>
  events
    .flatMap((event) => movesOf(network, event, unlisted))
    .filter(({ from, to, amount }) => amount > 0n && (from === address) !== (to === address));

/** How an account's moves changed each of its balances. */
export function netOf(moves: Move[], address: string): AssetAmount[] {
  const sums = new Map<string, AssetAmount>();
  for (const { asset, amount, to } of moves) {
    const before = sums.get(asset.key)?.amount ?? 0n;
    sums.set(asset.key, { asset, amount: before + (to === address ? amount : -amount) });
  }
  return [...sums.values()].filter(({ amount }) => amount !== 0n);
}

/** Whether the senders themselves signed. A deposit, a refund or a payout is delivered by a relayer or a keeper. */
export const isDirect = (network: Network, events: Event[], address: string): boolean =>
  movesFor(network, events, address).every(
    ({ from }) => from === address || (from && isSignedBy(events, from)),
  );
