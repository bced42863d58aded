// Gas limits. The first call of an epoch also closes the previous one, so a call that is simulated in one epoch and
// included in the next can need much more than its simulation.

import { attributesOf, type Event } from "../transaction.js";

/** Allows for changes of state between the simulation and the block, in percent. */
const MARGIN = 140;
/** The cost of a close for a call that already queries the oracle. */
const CLOSE = 180_000;
/** The cost for `poke`, which otherwise loads no other contract. */
const CLOSE_BY_POKE = 420_000;
/** A close values every asset of the treasury. One with a stale price costs most. */
const PER_ASSET = 25_000;
const MAX_ASSETS = 20;

/** The simulated gas with a margin, or plus the cost of a close if that is more. */
export async function gasLimit(
  used: number,
  events: Event[],
  countAssets: () => Promise<number>,
): Promise<number> {
  const usual = Math.ceil((used * MARGIN) / 100);
  const close = Math.max(0, ...events.map(closeBy));
  if (close === 0 || events.some(({ type }) => type === "wasm-mars_epoch")) return usual;
  const assets = Math.min(await countAssets().catch(() => MAX_ASSETS), MAX_ASSETS);
  return Math.max(usual, used + close + assets * PER_ASSET);
}

function closeBy(event: Event): number {
  const action = (event.type === "wasm" && attributesOf(event).action) || "";
  if (action === "poke") return CLOSE_BY_POKE;
  // Tokens have an action `mint` too.
  return event.type === "wasm-mars_mint" || ["redeem", "settle", "allocate", "launch"].includes(action)
    ? CLOSE
    : 0;
}
