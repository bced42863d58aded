// Finds every change of an account's USDM, in coins or tokens, from the events of a block.

import { createHash } from "node:crypto";

import { attributesOf, type Event, type Mars, memoOf, type Network, type TxResult } from "mars-sdk";

export type Change = {
  /** The transaction's hash, or `block-N` for what the chain did by itself. Credit each id once per account. */
  id: string;
  /** In uusdm. A deposit is positive; withdrawals and fees are negative. */
  amount: bigint;
  memo: string;
};

type Block = { block: { data: { txs: string[] | null } } };
type Results = { txs_results: TxResult[] | null; finalize_block_events?: Event[] | null };

/** The events of a relayer's transaction, which has the relayer's memo and other people's money. */
const RELAYED = ["recv_packet", "acknowledge_packet", "timeout_packet"];

/** Reads one denom from a list like `5uusdc,7uusdm`. */
function amountOf(coins: string, denom: string | undefined): bigint {
  const found = coins.split(",").find((coin) => coin.replace(/^\d+/, "") === denom);
  return BigInt(found?.match(/^\d+/)?.[0] ?? 0);
}

function effectOf(event: Event, network: Network, account: string): bigint {
  const { _contract_address, amount = "0", receiver, spender, owner, from, to } = attributesOf(event);
  // An address is also valid in capitals.
  const ours = (address?: string): bigint => (address?.toLowerCase() === account.toLowerCase() ? 1n : 0n);
  if (event.type === "coin_received" || event.type === "coin_spent") {
    return (ours(receiver) - ours(spender)) * amountOf(amount, network.asset("USDM").coin);
  }
  // Any contract can emit the events below, but only the chain can set this attribute.
  if (_contract_address !== network.address("usdm")) return 0n;
  switch (event.type) {
    case "wasm":
      return (ours(to) - ours(from)) * BigInt(amount);
    case "wasm-mars_to_coins":
      return -ours(owner) * BigInt(amount);
    case "wasm-mars_from_coins":
      return ours(owner) * BigInt(amount);
    default:
      return 0n;
  }
}

/** Throws if the node lacks the block or its results. Try again then, and never skip a block. */
export async function changesIn({ rpc, network }: Mars, account: string, height: number): Promise<Change[]> {
  const params = { height: String(height) };
  const { block } = await rpc.call<Block>("block", params);
  const { txs_results, finalize_block_events } = await rpc.call<Results>("block_results", params);
  const net = (events: Event[]): bigint =>
    events.reduce((sum, event) => sum + effectOf(event, network, account), 0n);

  const changes: Change[] = [];
  for (const [at, tx] of (block.data.txs ?? []).entries()) {
    const result = txs_results?.[at];
    if (result === undefined) throw new Error(`The node lacks the results of block ${height}.`);
    // A failed transaction has only the events of its fee, and a repeated one has none.
    const amount = net(result.events ?? []);
    if (amount === 0n) continue;
    const id = createHash("sha256").update(tx, "base64").digest("hex").toUpperCase();
    const isRelayed = result.events.some(({ type }) => RELAYED.includes(type));
    changes.push({ id, amount, memo: isRelayed ? "" : memoOf(tx) });
  }
  const amount = net(finalize_block_events ?? []);
  return amount === 0n ? changes : [...changes, { id: `block-${height}`, amount, memo: "" }];
}
