export type HyperlaneErrorCode =
  /** The text is not an address of the chain in question. */
  | "bad_address"
  | "bad_amount"
  | "bad_checksum"
  | "bad_message"
  /** The other chain's node or token did not answer as Hyperlane's contracts do. */
  | "bad_response"
  | "balance"
  /** The recipient is a burn address, and `gift` is not set. */
  | "burn_address"
  /** A return's recipient is a contract or a module. */
  | "not_an_account"
  /** The token would not send returns to this network's contract. */
  | "not_enrolled"
  | "unknown_chain"
  | "wrong_chain"
  /** The contract locks another coin than USDM. */
  | "wrong_denom"
  /** The address is one of another kind of chain. */
  | "wrong_kind"
  /** A burn would not enter the tree that the route's validators sign. */
  | "wrong_tree";

/** A check of this package failed. What the contract itself rejects is `Refused`. */
export class HyperlaneError extends Error {
  override name = "HyperlaneError";
  readonly code: HyperlaneErrorCode;

  constructor(code: HyperlaneErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}
