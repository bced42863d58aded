// The rows of the tables of scripts/bench chain.

function median(values: number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return ((sorted[(sorted.length - 1) >> 1] ?? NaN) + (sorted[sorted.length >> 1] ?? NaN)) / 2;
}

/** The median, and the range if there are several values. */
export function spread(values: number[], digits: number, unit = ""): string {
  const range = ` (${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)})`;
  return median(values).toFixed(digits) + unit + (values.length > 1 ? range : "");
}

export function ratios(above: number[], below: number[]): string {
  const paired = above.map((value, round) => value / (below[round] ?? NaN));
  return spread(paired, 2, "×");
}

/** What a node has spent on one kind of transaction. */
export interface Work {
  /** Milliseconds of processor time for a transaction, in each round. */
  costs: number[];
  /** The same over all rounds, until the node was idle. */
  mean: number;
  /** The gas of each transaction, by block. */
  blocks: number[][];
}

export function workRows(stock: Work, ours: Work): string[][] {
  const load = ({ blocks }: Work) =>
    `${median(blocks.flat()).toFixed(0)}; ${(blocks.flat().length / blocks.length).toFixed(0)}`;
  return [
    ["processor ms", spread(stock.costs, 2), spread(ours.costs, 2), ratios(stock.costs, ours.costs)],
    ["mean ms, until idle", stock.mean.toFixed(2), ours.mean.toFixed(2), ratios([stock.mean], [ours.mean])],
    ["gas; number per block", load(stock), load(ours), ""],
  ];
}

export function printRows(accounts: number, kind: string, rows: string[][]): void {
  for (const [index, row] of rows.entries()) {
    console.log(`| ${[...(index === 0 ? [accounts, kind] : ["", ""]), ...row].join(" | ")} |`);
  }
}
