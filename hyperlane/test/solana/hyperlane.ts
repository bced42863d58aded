// By path, because the package does not export its programs or all of its instruction builders.

export * from "./node_modules/@hyperlane-xyz/sealevel-sdk/dist/constants.js";
export * from "./node_modules/@hyperlane-xyz/sealevel-sdk/dist/core/mailbox-tx.js";
export * from "./node_modules/@hyperlane-xyz/sealevel-sdk/dist/hyperlane/program-bytes.js";
export * from "./node_modules/@hyperlane-xyz/sealevel-sdk/dist/instructions/multisig-ism-message-id.js";
export * from "./node_modules/@hyperlane-xyz/sealevel-sdk/dist/instructions/token.js";
export * from "./node_modules/@hyperlane-xyz/sealevel-sdk/dist/pda.js";
