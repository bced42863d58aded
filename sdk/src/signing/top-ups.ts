// Contracts pay out cw20 tokens, which cannot pay fees. So the transaction that triggers a payout also converts some of
// each payee's tokens, with `top_up`.

import { type Holding, prefersCoins } from "../convert.js";
import type { Message } from "../message.js";
import type { Network } from "../network.js";
import type { Querier } from "../node.js";
import { bankBalances } from "../query.js";
import { NodeError } from "../rpc.js";
import { MAX_GAS } from "./gas.js";
import type { Rehearsed } from "./rehearse.js";

/** The sender pays for top-ups, so neither a contract nor a node may ask for more. A proposal can pay this many. */
const MAX_TOP_UPS = 32;
/** Max payees whose balances are read. */
const MAX_PAYEES = 100;
/** An account with fewer coins is topped up: half of what `top_up` gives. */
const LOW = 500_000n;

/** The calls that top up those `payees` who keep coins, and are short of this one. */
export async function topUpsFor(
  state: Querier,
  network: Network,
  { token, denom }: Holding,
  payees: string[],
): Promise<Message[]> {
  if (!network.file.mars?.convert) return [];
  const calls = payees.slice(0, MAX_PAYEES).map(async (account) => {
    const coins = await state.query(bankBalances(account, network));
    const isShort = prefersCoins(network, coins) && (coins.get(denom) ?? 0n) < LOW;
    return isShort ? [{ contract: token, msg: { top_up: { account } } }] : [];
  });
  return (await Promise.all(calls)).flat();
}

/**
 * Appends the first top-ups that the chain accepts. The bank refuses to pay the chain's modules, and each such payee
 * costs one more simulation. While the transaction needs too much gas, the last quarter of the top-ups is left out.
 */
export async function withTopUps(
  base: Rehearsed,
  topUps: Message[],
  rehearse: (messages: Message[]) => Promise<Rehearsed>,
): Promise<Rehearsed> {
  const waiting = [...topUps];
  let limit = MAX_TOP_UPS;
  while (limit > 0 && waiting.length > 0) {
    const batch = waiting.slice(0, limit);
    try {
      const rehearsed = await rehearse([...base.messages, ...batch]);
      if (rehearsed.gas <= MAX_GAS) return rehearsed;
    } catch (error) {
      if (!(error instanceof NodeError)) throw error;
      if (!error.message.includes("out of gas")) {
        const refused = failedMessage(error) - base.messages.length;
        if (batch[refused] === undefined) throw error;
        waiting.splice(refused, 1);
        continue;
      }
    }
    limit = Math.floor((batch.length * 3) / 4);
  }
  return base;
}

/** The index of the message that the error names, or -1. */
const failedMessage = ({ message }: NodeError): number =>
  Number(/message index: (\d+)/.exec(message)?.[1] ?? -1);
