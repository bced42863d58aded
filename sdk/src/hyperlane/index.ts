// USDM on chains outside Cosmos. Bytes are returned as lowercase hex without `0x`, as the contract writes them.

export * from "./address.js";
export * from "./error.js";
export * from "./evm.js";
export * from "./message.js";
export * from "./return.js";
export * from "./routes.js";
export * from "./send.js";
