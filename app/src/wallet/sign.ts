// Everything that needs CosmJS. It is loaded when a wallet is connected.

export { follow, followBidding, OutcomeUnknown, plan, Sender, TransactionFailed } from "mars-sdk/signing";
export { extraGas } from "./extra-gas";
export { calledContract, failure, willRecur } from "./failure";
export { withWayOut } from "./passkey/error";
