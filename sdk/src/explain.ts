// Refusals in readable units, from the table of meanings that marsd uses too.

import { formatUnits } from "./amount.js";
import type { Refusal } from "./refusal.js";
import { MEANINGS } from "./schema/meanings.js";

type Denomination = { symbol: string; decimals: number };
type Meaning = {
  unit: string;
  hint: string;
  /** The unit if the message contains this text. */
  unit_if?: Record<string, string>;
  /** The hint at this limit. At 0, for example, a smaller amount does not help. */
  hint_at?: Record<string, string>;
};
const TABLE: Record<string, Meaning & { in?: Record<string, Partial<Meaning>> }> = MEANINGS;

const FORMATS = {
  amount: (value: bigint, { symbol, decimals }: Denomination): string =>
    `${formatUnits(value, decimals)} ${symbol}`.trim(),
  bps: (value: bigint): string => `${formatUnits(value, 2)}%`,
  duration: (seconds: number): string => `${seconds} s`,
  time: (seconds: number): string => new Date(seconds * 1000).toISOString(),
};

/** What the refused call was about. A refusal names neither its contract nor its asset. */
export type ExplainOptions = {
  contract?: string | undefined;
  paid?: Denomination;
  received?: Denomination;
  /** Formats the numbers of a rejected field, whose unit only the caller knows. */
  input?: ((value: bigint) => string) | undefined;
  /** Replaces the default formats, for example with those of a locale. */
  formats?: typeof FORMATS;
};

export type Explained = { message: string; value: string; limit: string; hint: string };

/** Smaller numbers in the same refusals are heights or durations, and a larger one means never. */
const isTimestamp = (value: bigint): boolean => value >= 1_000_000_000n && value <= 253_402_300_799n;

function formatter(
  unit: string | undefined,
  { paid, received, input, formats = FORMATS }: ExplainOptions,
): ((value: bigint) => string) | undefined {
  const amountOf = (asset?: Denomination) => asset && ((value: bigint) => formats.amount(value, asset));
  switch (unit) {
    case "usd":
    case "usdm":
    case "xms":
      return amountOf({ symbol: unit.toUpperCase(), decimals: 6 });
    case "token":
      return amountOf(paid ?? { symbol: "", decimals: 6 });
    case "paid":
      return amountOf(paid);
    case "received":
      return amountOf(received);
    case "input":
      return input;
    case "bps":
      return formats.bps;
    case "duration":
      return (value) => formats.duration(Number(value));
    case "day":
    case "time":
      return (value) => (isTimestamp(value) ? formats.time(Number(value)) : String(value));
    default:
      return undefined;
  }
}

/** A refusal's value and limit in their unit, and what to do about it. A number of unknown unit stays as it is. */
export function explainRefusal(refusal: Refusal, options: ExplainOptions = {}): Explained {
  const { code, message, value, limit } = refusal;
  const meaning = { ...TABLE[code], ...TABLE[code]?.in?.[options.contract ?? ""] };
  const unit =
    Object.entries(meaning.unit_if ?? {}).find(([text]) => message.includes(text))?.[1] ?? meaning.unit;
  const hint = new Map(Object.entries(meaning.hint_at ?? {})).get(limit) ?? meaning.hint ?? "";
  const format = formatter(unit, options);
  if (format === undefined) return { message, value, limit, hint };
  const figure = (text: string) => text.replace(/(?<=^| )\d+(?= |$)/g, (digits) => format(BigInt(digits)));
  return {
    // The base unit that a message names would contradict the converted numbers.
    message: message.replace(/ \((uusdm|uxms|µUSD|bp|10\^-6( notes)?)\)/g, ""),
    value: figure(value),
    limit: figure(limit),
    hint,
  };
}
