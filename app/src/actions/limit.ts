import type { Asset } from "mars-sdk";

export type Limit = {
  name: string;
  /** What it limits, where that is not USDM. */
  asset?: Asset;
  /** Both in base units. */
  total: bigint;
  left: bigint;
  note: string;
  /** What exceeds the limit waits in the queue instead of being refused. */
  queues?: boolean;
};

/** Amounts that count towards limits, by the symbol of their asset. */
export type Used = Record<string, bigint>;

/** The limit on USDM that is reached first. */
export const bindingLimit = (limits: Limit[]): Limit | undefined =>
  limits
    .filter((limit) => limit.asset === undefined)
    .reduce<Limit | undefined>((a, b) => (a === undefined || b.left < a.left ? b : a), undefined);

/** Whether an action takes at least half of what is left of a limit, or less than 1% is left. */
export const isNear = ({ asset, left, total }: Limit, used: Used): boolean =>
  2n * (used[asset?.symbol ?? "USDM"] ?? 0n) >= left || 100n * left < total;
