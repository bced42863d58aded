// Signs and sends transactions, with CosmJS.

export { type BiddingOptions, followBidding, type Raise } from "./bidding.js";
export { NotSent, OutcomeUnknown, TransactionFailed, WouldFail } from "./errors.js";
export { follow, type Included, type Pending } from "./follow.js";
export { randomExtraGas } from "./gas.js";
export { type Chain, type Plan, plan } from "./plan.js";
export { Sender, type SendOptions } from "./sender.js";
export { accountOf, simulate } from "./simulate.js";
