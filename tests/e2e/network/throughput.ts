// Measures how fast stock wasmd and marschaind admit, execute and index the same transactions, in alternating rounds.
// Each is the only validator of its chain. It is suspended except during its own turns, so it can neither slow the other
// node, nor do work that is not counted. Prints the rows of a table. Used by scripts/bench chain.

import assert from "node:assert/strict";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { Contender } from "./contender.ts";
import { type Action, mint } from "./crowd.ts";
import { printRows, ratios, spread, workRows } from "./figures.ts";
import { count, kinds, rounds, sign, size, verify } from "./workload.ts";

const [wasmd, marschaind] = [new Contender("wasmd", 1), new Contender("marschaind", 0)];
for (const node of [wasmd, marschaind]) node.suspend();

async function measure(kind: string, action: Action): Promise<void> {
  const begin = (node: Contender) => ({
    node,
    start: node.processor(),
    rates: [] as number[],
    costs: [] as number[],
  });
  const both = [begin(wasmd), begin(marschaind)] as const;
  for (let round = 1; round <= rounds; round++) {
    const lists = await sign(count, action);
    for (const { node, rates, costs } of round % 2 === 1 ? both : both.toReversed()) {
      const before = node.processor();
      if (action === mint) await node.awake(() => node.feed());
      const rate = (1000 * count) / (await node.awake(() => node.run(lists)));
      const cost = (node.processor() - before) / count;
      rates.push(rate);
      costs.push(cost);
      console.error(
        `${kind} ${round}, ${node.name}: ${rate.toFixed(0)} a second, ${cost.toFixed(2)} ms each`,
      );
    }
  }

  const sent = rounds * count;
  const end = ({ node, start, rates, costs }: (typeof both)[number]) =>
    node.awake(async () => ({
      rates,
      costs,
      mean: ((await node.settle()) - start) / sent,
      blocks: await verify(node, sent),
    }));
  const [stock, ours] = [await end(both[0]), await end(both[1])];
  printRows(size, kind, [
    ["per second", spread(stock.rates, 0), spread(ours.rates, 0), ratios(ours.rates, stock.rates)],
    ...workRows(stock, ours),
  ]);
}

const warmUp = await sign(count, ...kinds.map(({ action }) => action));
for (const node of [wasmd, marschaind]) {
  await node.awake(async () => {
    await node.feed();
    await node.run(warmUp);
    await node.settle();
    await verify(node, count);
  });
}
for (const { kind, action } of kinds) await measure(kind, action);
// A token's invariant reads every balance, which a query's gas allows only in a small state.
if (size <= 1_000) assert.deepEqual(await marschaind.awake(protocol.brokenInvariants), []);
chain.disconnect();
