// A mailbox hands each message to *hooks*, which can pass it on. Validators sign only what reaches their Merkle tree.

import { toWord } from "./hex.js";

/** Calls a contract, and returns the words of its answer. */
export type ReadWords = (
  contract: string,
  signature: string,
  ...values: number[]
) => Promise<[string, ...string[]]>;

/** A burn on its way to the domain `destination`. `mailbox` is a word. */
type Burn = { token: string; mailbox: string; destination: number; amount: bigint };

/** The values of `hookType` for the hooks that pass a message on. */
const HookType = { routing: 1, aggregation: 2, fallbackRouting: 5, mailboxDefault: 13, amountRouting: 14 };
const NONE = toWord(0);
const MAX_HOOKS = 32;

async function hooksAfter(read: ReadWords, hook: string, burn: Burn): Promise<string[]> {
  const [type] = await read(hook, "hookType()");
  switch (Number(`0x${type}`)) {
    case HookType.routing:
      return read(hook, "hooks(uint32)", burn.destination);
    case HookType.fallbackRouting: {
      const [chosen] = await read(hook, "hooks(uint32)", burn.destination);
      return chosen === NONE ? read(hook, "fallbackHook()") : [chosen];
    }
    case HookType.aggregation:
      // Both the empty argument and the list start with an offset and a length.
      return (await read(hook, "hooks(bytes)", 32, 0)).slice(2);
    case HookType.mailboxDefault:
      return read(burn.mailbox, "defaultHook()");
    case HookType.amountRouting: {
      const [threshold] = await read(hook, "threshold()");
      return read(hook, burn.amount < BigInt(`0x${threshold}`) ? "lower()" : "upper()");
    }
    default:
      return [];
  }
}

/** Whether a burn would enter `tree`. It needs only `eth_call`, because wallets offer no simulation with logs. */
export async function entersTree(read: ReadWords, burn: Burn, tree: string): Promise<boolean> {
  const [own] = await read(burn.token, "hook()");
  const hooks = new Set([
    ...(own === NONE ? await read(burn.mailbox, "defaultHook()") : [own]),
    ...(await read(burn.mailbox, "requiredHook()")),
  ]);
  // A hook that cannot be read matters only if no other leads to the tree.
  const errors: unknown[] = [];
  for (const hook of hooks) {
    if (hooks.has(tree) || hooks.size > MAX_HOOKS) break;
    try {
      for (const next of await hooksAfter(read, hook, burn)) if (next !== NONE) hooks.add(next);
    } catch (error) {
      errors.push(error);
    }
  }
  if (hooks.has(tree)) return (await read(tree, "mailbox()"))[0] === burn.mailbox;
  if (errors.length > 0) throw errors[0];
  return false;
}
