// Gas limits. The first call of an epoch also closes the previous one, so a call that is simulated in one epoch and
// included in the next can need much more than its simulation. So can one that pays the redemption queue, whose budgets
// refill with time.

import { attributesOf, type Event } from "../transaction.js";

/** Max gas accepted from a node's simulation: half a block. */
export const MAX_GAS = 25_000_000;
/** The random part of a gas limit is below this. */
const EXTRA_GAS = 10_000;
/** Allows for changes of state between the simulation and the block, in percent. */
const MARGIN = 140;
/** The cost of a close for a call that already queries the oracle. */
const CLOSE = 180_000;
/** The cost for `poke`, which otherwise loads no other contract. */
const CLOSE_BY_POKE = 420_000;
/** A close values every asset of the treasury. One with a stale price costs most. */
const PER_ASSET = 25_000;
const MAX_ASSETS = 20;
/** The cost of paying one queued claim. */
const PER_CLAIM = 30_000;
const MAX_SETTLE = 30;
const SETTLE_BEFORE_REDEEM = 5;

/**
 * A random amount to add to a gas limit. Without it, two senders with one key would sign the same bytes for equal
 * payments, and both would report the success of that one transaction.
 */
export const randomExtraGas = (): number => (crypto.getRandomValues(new Uint32Array(1))[0] ?? 0) % EXTRA_GAS;

export function checkExtraGas(gas: number): void {
  if (Number.isInteger(gas) && gas >= 0 && gas < EXTRA_GAS) return;
  throw new RangeError(`extraGas is ${gas}, but must be a whole number from 0 to ${EXTRA_GAS - 1}.`);
}

/** The simulated gas with a margin, or plus the cost of a close and of further claims if that is more. */
export async function gasLimit(
  used: number,
  events: Event[],
  countAssets: () => Promise<number>,
): Promise<number> {
  let needed = used + furtherClaims(events) * PER_CLAIM;
  const close = Math.max(0, ...events.map(closeBy));
  if (close > 0 && !events.some(({ type }) => type === "wasm-mars_epoch")) {
    needed += close + Math.min(await countAssets().catch(() => MAX_ASSETS), MAX_ASSETS) * PER_ASSET;
  }
  return Math.max(Math.ceil((used * MARGIN) / 100), needed);
}

const actionOf = (event: Event): string => (event.type === "wasm" && attributesOf(event).action) || "";

function closeBy(event: Event): number {
  const action = actionOf(event);
  if (action === "poke") return CLOSE_BY_POKE;
  // Tokens have an action `mint` too.
  return event.type === "wasm-mars_mint" || ["redeem", "settle", "allocate", "launch"].includes(action)
    ? CLOSE
    : 0;
}

/** How many more claims the transaction can pay than its simulation did. */
function furtherClaims(events: Event[]): number {
  const count = (kind: string) => events.filter(({ type }) => type === kind).length;
  const beforeRedeem = count("wasm-mars_claim_queued") > 0 ? SETTLE_BEFORE_REDEEM : 0;
  const max = events.some((event) => actionOf(event) === "settle") ? MAX_SETTLE : beforeRedeem;
  return Math.max(0, max - count("wasm-mars_claim_settled"));
}
