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
