// Whatever happens between the chains, each token exists once: what the other chain issued is held on its own chain.

import assert from "node:assert/strict";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { type Hop, pending, voucher } from "./channels.ts";
import { get, marsRest, orbitRest, until } from "./control.ts";

/** What a chain issued for coins of the other one, by their denom there. */
async function issued(rest: string): Promise<Map<string, bigint>> {
  const { denoms } = await get<{ denoms: { base: string; trace: Hop[] }[] }>(
    `${rest}/ibc/apps/transfer/v1/denoms`,
  );
  const found = new Map<string, bigint>();
  for (const {
    base,
    trace: [hop],
  } of denoms) {
    assert.ok(hop);
    const denom = encodeURIComponent(voucher(hop, base));
    const { amount } = await get<{ amount: { amount: string } }>(
      `${rest}/cosmos/bank/v1beta1/supply/by_denom?denom=${denom}`,
    );
    found.set(base, (found.get(base) ?? 0n) + BigInt(amount.amount));
  }
  return found;
}

/** What a chain holds for the other one. */
async function held(rest: string, denom: string): Promise<bigint> {
  const token = /^cw20:(.*)/.exec(denom)?.[1];
  if (token !== undefined) {
    const bridge = chain.contracts.bridge.address;
    const { lanes } = await chain.reader.queryContractSmart(bridge, { lanes: {} });
    const left = (lanes as { token: string; outstanding: string }[]).filter((lane) => lane.token === token);
    const sum = left.reduce((sum, { outstanding }) => sum + BigInt(outstanding), 0n);
    assert.equal(await chain.tokens(bridge, token), sum, "the bridge holds what left over it");
    return sum;
  }
  const { amount } = await get<{ amount: { amount: string } }>(
    `${rest}/ibc/apps/transfer/v1/total_escrow/${denom}`,
  );
  // On the Mars chain, the counters of the fee coins start at 10^36.
  return BigInt(amount.amount) % 10n ** 36n;
}

/** Waits until no transfer is pending, which can take Hermes's `clear_interval`. Returns the time in seconds. */
export const settled = (limit = 240) =>
  until(
    "the pending transfers",
    limit,
    async () => (await pending(marsRest)) + (await pending(orbitRest)) === 0,
  );

/** Checks that each chain holds exactly what the other one issued, and all invariants of the protocol. */
export async function amountsMatch(): Promise<void> {
  for (const [from, to] of [
    [marsRest, orbitRest],
    [orbitRest, marsRest],
  ] as const) {
    for (const [denom, amount] of await issued(to)) assert.equal(await held(from, denom), amount, denom);
  }
  assert.deepEqual(await protocol.brokenInvariants(), []);
}

export async function booksHold(): Promise<void> {
  await settled();
  await amountsMatch();
}
