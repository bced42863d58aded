// Measures how fast stock wasmd and marschaind admit, execute and index the same transactions, in alternating rounds.
// Prints the rows of a table. Used by scripts/bench chain.

import assert from "node:assert/strict";

import { DirectSecp256k1Wallet } from "@cosmjs/proto-signing";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { Contender } from "./contender.ts";
import { type Action, mint, payment, Sender, swap } from "./crowd.ts";
import { account, accountNumber, draw, PREFIX, privateKey } from "./population.ts";

const setting = (name: string) => process.env[name] ?? assert.fail(`${name} is not set`);
const size = Number(setting("LOAD_ACCOUNTS"));
const count = Number(setting("LOAD_COUNT"));
const rounds = Number(setting("LOAD_ROUNDS"));
const actions: Record<string, Action> = { payment, mint, swap };
const kinds = setting("LOAD_KINDS")
  .split(" ")
  .map((kind) => ({ kind, action: actions[kind] ?? assert.fail(`unknown kind ${kind}`) }));
/** Each has its own accounts, whose transactions must arrive in order. */
const CONNECTIONS = 8;
/** Enough for a mint that closes an epoch. */
const GAS = 600_000;

const [wasmd, marschaind] = [new Contender("wasmd", 1), new Contender("marschaind", 0)];
const pairs = draw(size);
const senders = new Map<number, { sender: Sender; connection: number }>();

/** Returns a round's transactions for each connection. The actions take turns. */
async function sign(...mix: Action[]): Promise<string[][]> {
  const lists = Array.from({ length: CONNECTIONS }, (): string[] => []);
  for (let index = 0; index < count; index++) {
    const { from, to } = pairs.next().value;
    const { sender, connection } = senders.get(from) ?? {
      sender: (await Sender.of(await DirectSecp256k1Wallet.fromKey(privateKey(from), PREFIX))).unused(
        accountNumber(from),
      ),
      connection: senders.size % CONNECTIONS,
    };
    senders.set(from, { sender, connection });
    const action = mix[index % mix.length] ?? assert.fail("no action");
    lists[connection]?.push(await sender.sign([action(sender.address, account(to, size).address)], GAS));
  }
  return lists.filter((txs) => txs.length > 0);
}

/** Checks that every transaction has succeeded. Returns the gas of each, by block. */
async function verify(node: Contender, sent: number): Promise<number[][]> {
  const blocks = (await node.results())
    .map(({ txs_results }) => (txs_results ?? []).filter(({ gas_wanted }) => Number(gas_wanted) === GAS))
    .filter((txs) => txs.length > 0);
  for (const { code, log } of blocks.flat()) assert.equal(code, 0, `${node.name}: ${log}`);
  assert.equal(blocks.flat().length, sent, `${node.name} has lost transactions`);
  return blocks.map((txs) => txs.map(({ gas_used }) => Number(gas_used)));
}

function median(values: number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return ((sorted[(sorted.length - 1) >> 1] ?? NaN) + (sorted[sorted.length >> 1] ?? NaN)) / 2;
}

/** The median, and the range if there are several values. */
function spread(values: number[], digits: number, unit = ""): string {
  const range = ` (${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)})`;
  return median(values).toFixed(digits) + unit + (values.length > 1 ? range : "");
}

function ratios(above: number[], below: number[]): string {
  const paired = above.map((value, round) => value / (below[round] ?? NaN));
  return spread(paired, 2, "×");
}

async function measure(kind: string, action: Action): Promise<void> {
  const begin = (node: Contender) => ({
    node,
    start: node.processor(),
    rates: [] as number[],
    costs: [] as number[],
  });
  const both = [begin(wasmd), begin(marschaind)] as const;
  for (let round = 1; round <= rounds; round++) {
    const lists = await sign(action);
    for (const { node, rates, costs } of round % 2 === 1 ? both : both.toReversed()) {
      const before = node.processor();
      if (action === mint) await node.feed();
      const rate = (1000 * count) / (await node.run(lists));
      const cost = (node.processor() - before) / count;
      rates.push(rate);
      costs.push(cost);
      console.error(
        `${kind} ${round}, ${node.name}: ${rate.toFixed(0)} a second, ${cost.toFixed(2)} ms each`,
      );
    }
  }

  const sent = rounds * count;
  const end = async ({ node, start, rates, costs }: (typeof both)[number]) => {
    const mean = [((await node.settle()) - start) / sent];
    const blocks = await verify(node, sent);
    const load = `${median(blocks.flat()).toFixed(0)}; ${(sent / blocks.length).toFixed(0)}`;
    return { rates, costs, mean, load };
  };
  const [stock, ours] = [await end(both[0]), await end(both[1])];
  for (const row of [
    [
      size,
      kind,
      "per second",
      spread(stock.rates, 0),
      spread(ours.rates, 0),
      ratios(ours.rates, stock.rates),
    ],
    ["", "", "processor ms", spread(stock.costs, 2), spread(ours.costs, 2), ratios(stock.costs, ours.costs)],
    [
      "",
      "",
      "mean ms, until idle",
      spread(stock.mean, 2),
      spread(ours.mean, 2),
      ratios(stock.mean, ours.mean),
    ],
    ["", "", "gas; number per block", stock.load, ours.load, ""],
  ]) {
    console.log(`| ${row.join(" | ")} |`);
  }
}

const warmUp = await sign(...kinds.map(({ action }) => action));
for (const node of [wasmd, marschaind]) {
  await node.feed();
  await node.run(warmUp);
  await node.settle();
  await verify(node, count);
}
for (const { kind, action } of kinds) await measure(kind, action);
// A token's invariant reads every balance, which a query's gas allows only in a small state.
if (size <= 1_000) assert.deepEqual(await marschaind.awake(protocol.brokenInvariants), []);
chain.disconnect();
