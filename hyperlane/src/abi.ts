// The parts of Hyperlane's Solidity contracts that this package uses.

import { parseAbi } from "viem";

export const tokenAbi = parseAbi(["function mailbox() view returns (address)"]);

export const mailboxAbi = parseAbi([
  "function recipientIsm(address recipient) view returns (address)",
  "function process(bytes metadata, bytes message)",
]);

export const treeAbi = parseAbi(["event InsertedIntoTree(bytes32 id, uint32 index)"]);

export const announceAbi = parseAbi([
  "function announce(address validator, string location, bytes signature) returns (bool)",
  "function getAnnouncedStorageLocations(address[] validators) view returns (string[][])",
]);

export const moduleAbi = parseAbi([
  "function moduleType() view returns (uint8)",
  "function modulesAndThreshold(bytes message) view returns (address[], uint8)",
  "function validatorsAndThreshold(bytes message) view returns (address[], uint8)",
]);

/** Values of `moduleType`. The pause and the rate limit need no metadata, and so have the type `none`. */
export const ModuleType = { aggregation: 2, multisig: 5, none: 6 };
