// Pays once for each key, wherever the process crashes and however many calls run at once.

import type { Mars } from "../mars.js";
import type { Message } from "../message.js";
import { followBidding } from "../signing/bidding.js";
import { NotSent, OutcomeUnknown, TransactionFailed } from "../signing/errors.js";
import { broadcast, type Included, type Pending } from "../signing/follow.js";
import { VALID_FOR } from "../signing/plan.js";
import type { Sender, SendOptions } from "../signing/sender.js";
import { checkChain } from "../signing/snapshot.js";
import { messagesFor, type Payment, type Terms, termsOf } from "./payment.js";
import { type Attempt, Records } from "./records.js";
import { checkStore, type PayoutStore } from "./store.js";

export type PayoutOptions = Pick<
  SendOptions,
  "feeGranter" | "gift" | "maxGasPrices" | "onOutbid" | "onPlanned" | "signal"
>;

/** The key belongs to another payment. This call sent nothing. */
export class KeyReused extends RangeError {
  override name = "KeyReused";
  readonly key: string;
  readonly field: keyof Terms;

  constructor({ key, terms }: Attempt, field: keyof Terms, asked: string) {
    const [name, has, not] = [key, terms[field], asked].map((each) => JSON.stringify(each));
    super(`The key ${name} belongs to a payment whose "${field}" is ${has}, not ${not}.`);
    this.key = key;
    this.field = field;
  }
}

/** An attempt's success, or why it can never pay. */
type Outcome = Included | NotSent | TransactionFailed;

/** Another call was first to store this attempt or these bytes, so they are not broadcast. */
class Preempted extends Error {}

/**
 * The payouts of one account.
 *
 * @example
 * ```ts
 * import { Payouts } from "mars-sdk/exchange";
 *
 * declare const sql: (query: string, ...values: string[]) => Promise<{ text: string }[]>;
 * declare const to: string;
 *
 * const payouts = new Payouts(mars, me, {
 *   get: async (name) => (await sql("SELECT text FROM payouts WHERE name = $1", name))[0]?.text,
 *   add: (name, text) => sql("INSERT INTO payouts VALUES ($1, $2) ON CONFLICT (name) DO NOTHING", name, text),
 * });
 * const { hash } = await payouts.pay("withdrawal-1", { to, amount: "12.5 USDM", memo: "2002" });
 * ```
 */
export class Payouts {
  private readonly mars: Mars;
  private readonly sender: Sender;
  private readonly store: PayoutStore;
  private isStoreChecked = false;

  constructor(mars: Mars, sender: Sender, store: PayoutStore) {
    this.mars = mars;
    this.sender = sender;
    this.store = store;
  }

  /**
   * Makes the payment unless the key has been paid, and returns the transaction that paid it. After a crash or any
   * error, call it again with the same key. Once a payment has been signed for a key, any other throws `KeyReused`.
   *
   * It signs again only when the blocks or the account's sequence prove that the last transaction can never pay. If
   * this call's own transaction fails or expires, it throws, and the next call signs again.
   *
   * `UnsafeRecipient`, `Refused`, `WouldFail`, `NotSent` and `TransactionFailed` mean that the key is unpaid, and
   * stays so unless another call pays it. After any other error it may be paid.
   *
   * Repeating does not resolve `OutcomeUnknown` in two cases. If the node has pruned the blocks, use one that has
   * them. A `lookalike` was signed without this store, so find out whether it was this payment. If it was, book
   * that hash. Otherwise pay under a new key.
   */
  async pay(key: string, payment: Payment, options: PayoutOptions = {}): Promise<Included> {
    // In JavaScript, 7 and "7" would be two keys.
    if (typeof key !== "string" || key === "")
      throw new RangeError(
        `A payout's key must be a string that is not empty, unlike ${JSON.stringify(key)}.`,
      );
    if ("memo" in options)
      throw new RangeError("A payout's memo belongs in its payment, not in its options.");
    if (!this.isStoreChecked) await checkStore(this.store);
    this.isStoreChecked = true;
    return new Payout(this.mars, this.sender, new Records(this.store, key), payment, options).run();
  }
}

/** One call of `pay`. */
class Payout {
  private readonly mars: Mars;
  private readonly sender: Sender;
  private readonly records: Records;
  private readonly payment: Payment;
  private readonly terms: Terms;
  private readonly options: PayoutOptions;

  constructor(mars: Mars, sender: Sender, records: Records, payment: Payment, options: PayoutOptions) {
    this.mars = mars;
    this.sender = sender;
    this.records = records;
    this.payment = payment;
    this.terms = termsOf(mars, sender.address, payment);
    this.options = options;
  }

  async run(): Promise<Included> {
    for (let number = 1; ; number++) {
      const earlier = await this.attempt(number);
      const ending = earlier && (await this.records.ending(number));
      if (ending && "paid" in ending) return ending.paid;
      if (ending) continue;

      const outcome = earlier ? await this.resume(number, earlier.pending) : await this.begin(number);
      if (!(outcome instanceof Error)) {
        // An error would hide the success. Without this record, the next call asks the chain.
        await this.records.end(number, { paid: outcome }).catch(() => {});
        return outcome;
      }
      await this.records.end(number, { unpaid: outcome.message });
      const wasOvertaken = outcome instanceof NotSent && outcome.reason === "replaced";
      if (!(earlier || wasOvertaken) || this.options.signal?.aborted) throw outcome;
    }
  }

  private async attempt(number: number): Promise<Attempt | undefined> {
    const found = await this.records.attempt(number);
    if (found === undefined) return undefined;
    for (const field of Object.keys(this.terms) as (keyof Terms)[]) {
      if (found.terms[field] !== this.terms[field]) throw new KeyReused(found, field, this.terms[field]);
    }
    return found;
  }

  /** Signs and sends an attempt, or follows that of a call that was faster. */
  private async begin(number: number): Promise<Outcome> {
    for (;;) {
      try {
        return await this.send(number);
      } catch (error) {
        // Only the store knows whether anything can be under way. Even bytes that a node rejected can be sent again
        // by another call, and a simulation can fail because another call has just paid.
        const stored = await this.attempt(number);
        if (stored === undefined && error instanceof Preempted) continue;
        if (stored === undefined) throw error;
        if (error instanceof OutcomeUnknown && !error.lookalike) throw error;
        return this.resume(number, stored.pending);
      }
    }
  }

  private async send(number: number): Promise<Included> {
    const { mars, sender, records, terms, options } = this;
    const { conversion, transfer } = await messagesFor(mars, sender.address, this.payment, options);
    if (conversion.length > 0) await this.convert(conversion);
    return sender.send(transfer, {
      ...options,
      memo: terms.memo,
      onSigned: async (pending) => {
        await this.claim(pending);
        if (!pending.replaces && !(await records.begin(number, terms, pending))) throw new Preempted();
      },
    });
  }

  /** Its transaction must never pass for the payment's. */
  private async convert(conversion: Message[]): Promise<void> {
    await this.sender.send(conversion, this.options).catch((error: unknown) => {
      if (error instanceof NotSent && error.reason === "replaced") throw new Preempted();
      if (!(error instanceof OutcomeUnknown)) throw error;
      if (!error.lookalike)
        throw new NotSent("busy", "The conversion of the account's tokens is still waiting.");
    });
  }

  private async claim({ hash }: Pending): Promise<void> {
    if (!(await this.records.claim(hash))) throw new Preempted(`Transaction ${hash} belongs to another key.`);
  }

  /** Finds the outcome of a stored transaction, which may never have been broadcast. */
  private async resume(number: number, stored: Pending): Promise<Outcome> {
    const { mars, sender, records, options } = this;
    // The call that stored it may not have seen its write completed.
    await records.begin(number, this.terms, stored);
    // On another chain, the same account would show an unused sequence.
    await checkChain(mars.rpc, mars.network).catch((error: Error) => {
      throw new OutcomeUnknown(stored, undefined, error.message);
    });
    // A transfer has no deadline, so it is worth sending until its last block.
    const pending = { ...stored, until: Number.MAX_SAFE_INTEGER };
    await broadcast(mars.rpc, pending);
    try {
      return await followBidding(mars, pending, async () => sender.signer, {
        ...options,
        signal: options.signal ?? AbortSignal.timeout(VALID_FOR * 1000),
        onSigned: (replacement) => this.claim(replacement),
      });
    } catch (error) {
      if (error instanceof NotSent) return error;
      const rival = error instanceof TransactionFailed ? error.hash : (error as OutcomeUnknown).lookalike;
      if (rival === undefined) throw error;
      const owner = await records.ownerOf(rival);
      if (owner !== undefined && owner !== records.key)
        return new NotSent("replaced", `The payout ${JSON.stringify(owner)} took its place, in ${rival}.`);
      if (error instanceof TransactionFailed) return error;
      if (owner === undefined) throw error;
      // It is a version of this transaction with a higher fee.
      return this.resume(number, { ...stored, replaces: [rival] });
    }
  }
}
