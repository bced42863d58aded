// What an exchange needs: finding deposits, sweeping them, and paying each withdrawal once.

export type { Change } from "./changes.js";
export { grantFees } from "./grant.js";
export type { Payment } from "./payment.js";
export { KeyReused, type PayoutOptions, Payouts } from "./payouts.js";
export { type ScannedBlock, Scanner } from "./scanner.js";
export { type PayoutStore, StoreFailed } from "./store.js";
