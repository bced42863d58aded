// Everything that needs no key. It loads no dependencies; signing is in `mars-sdk/signing`.

export * from "./amount.js";
export * from "./balance.js";
export * from "./calls.js";
export * from "./explain.js";
export * from "./fees.js";
export * from "./gateway.js";
export * from "./ibc.js";
export * from "./invoice.js";
export { ethereumKeyType } from "./keys.js";
export * from "./lists.js";
export * from "./mars.js";
export * from "./message.js";
export * from "./network.js";
export * from "./node.js";
export * from "./query.js";
export * from "./recipient.js";
export * from "./refusal.js";
export * from "./routes.js";
export * from "./rpc.js";
export * from "./trade/gateway.js";
export * from "./trade/index.js";
export * from "./transaction.js";
