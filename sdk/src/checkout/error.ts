export type CheckoutReason =
  | "currency"
  | "number"
  | "ambiguous"
  | "decimals"
  | "range"
  | "source"
  | "old_rate"
  | "length"
  | "character"
  | "return_url"
  | "id"
  | "mismatch"
  | "stripped"
  | "altered";

/** A price, a rate or the details of an invoice cannot be used. The message is fit to show to a user. */
export class CheckoutError extends RangeError {
  override name = "CheckoutError";
  readonly reason: CheckoutReason;
  /** The figures in the message, for translations. */
  readonly values: Record<string, string | number>;

  constructor(reason: CheckoutReason, message: string, values: CheckoutError["values"] = {}) {
    super(message);
    this.reason = reason;
    this.values = values;
  }
}
