// The settings and the transactions of scripts/bench chain.

import assert from "node:assert/strict";

import { DirectSecp256k1Wallet } from "@cosmjs/proto-signing";

import type { Contender } from "./contender.ts";
import { setting } from "./control.ts";
import { type Action, mint, payment, Sender, swap } from "./crowd.ts";
import { account, accountNumber, draw, PREFIX, privateKey } from "./population.ts";

export const size = Number(setting("LOAD_ACCOUNTS"));
export const count = Number(setting("LOAD_COUNT"));
export const rounds = Number(setting("LOAD_ROUNDS"));
const actions: Record<string, Action> = { payment, mint, swap };
export const kinds = setting("LOAD_KINDS")
  .split(" ")
  .map((kind) => ({ kind, action: actions[kind] ?? assert.fail(`unknown kind ${kind}`) }));
/** Each has its own accounts, whose transactions must arrive in order. */
const CONNECTIONS = 8;
/** Gas limits with a client's margin, because wasmd fills a block by them. A mint may have to close an epoch. */
const GAS = new Map<Action, number>([
  [payment, 110_000],
  [mint, 470_000],
  [swap, 180_000],
]);
const limits = new Set(GAS.values());

const pairs = draw(size);
const senders = new Map<number, { sender: Sender; connection: number }>();

/** Returns transactions, in a list for each connection. The actions take turns. */
export async function sign(number: number, ...mix: Action[]): Promise<string[][]> {
  const lists = Array.from({ length: CONNECTIONS }, (): string[] => []);
  for (let index = 0; index < number; index++) {
    const { from, to } = pairs.next().value;
    const { sender, connection } = senders.get(from) ?? {
      sender: (await Sender.of(await DirectSecp256k1Wallet.fromKey(privateKey(from), PREFIX))).unused(
        accountNumber(from),
      ),
      connection: senders.size % CONNECTIONS,
    };
    senders.set(from, { sender, connection });
    const action = mix[index % mix.length] ?? assert.fail("no action");
    const gas = GAS.get(action) ?? assert.fail("no gas limit");
    lists[connection]?.push(await sender.sign([action(sender.address, account(to, size).address)], gas));
  }
  return lists.filter((txs) => txs.length > 0);
}

/** Checks that every transaction has succeeded. Returns the gas of each, by block. */
export async function verify(node: Contender, sent: number): Promise<number[][]> {
  const blocks = (await node.results())
    .map(({ txs_results }) => (txs_results ?? []).filter(({ gas_wanted }) => limits.has(Number(gas_wanted))))
    .filter((txs) => txs.length > 0);
  for (const { code, log } of blocks.flat()) assert.equal(code, 0, `${node.name}: ${log}`);
  assert.equal(blocks.flat().length, sent, `${node.name} has lost transactions`);
  return blocks.map((txs) => txs.map(({ gas_used }) => Number(gas_used)));
}
