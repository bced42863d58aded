import { MEANINGS } from "./schema/meanings.js";
import type { Refusal, RefusalCode } from "./schema/treasury.js";

export type { Refusal, RefusalCode };

/** A contract's own simulation of a call: a receipt, or the error that the call would return. */
export type Simulation<R> = { receipt?: R | null; refusal?: Refusal | null };

/**
 * Extracts the contract error from a chain error, which adds text before and after it: the last
 * `code: message (value V, limit L)` whose code is known.
 */
export function findRefusal(text: string): Refusal | undefined {
  const end = text.lastIndexOf(", limit ");
  const limit = text.slice(end + ", limit ".length).split(")")[0];
  const begin = text.lastIndexOf(" (value ", end);
  if (end < 0 || begin < 0 || limit === undefined) return undefined;
  const value = text.slice(begin + " (value ".length, end);
  const parts = text.slice(0, begin).split(": ");
  for (let at = parts.length - 1; at > 0; at--) {
    const code = parts[at - 1];
    if (code !== undefined && Object.hasOwn(MEANINGS, code)) {
      return { code: code as RefusalCode, message: parts.slice(at).join(": "), value, limit };
    }
  }
  return undefined;
}

/** A contract rejected a quote or a simulation. Nothing was sent. */
export class Refused extends Error {
  override name = "Refused";
  readonly refusal: Refusal;

  constructor(refusal: Refusal) {
    super(`${refusal.code}: ${refusal.message} (value ${refusal.value}, limit ${refusal.limit})`);
    this.refusal = refusal;
  }
}

/** The receipt of a simulation. Throws `Refused` if the contract would reject the call. */
export function receiptOf<R>({ receipt, refusal }: Simulation<R>): R {
  if (receipt) return receipt;
  throw refusal ? new Refused(refusal) : new Error("The simulation has neither a receipt nor a refusal.");
}
