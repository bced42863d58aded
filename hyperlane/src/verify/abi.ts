// What `verify` reads from Hyperlane's and OpenZeppelin's contracts.

import { parseAbi } from "viem";
import { moduleAbi, tokenAbi, treeAbi } from "../abi.ts";

export const views = [
  ...tokenAbi,
  ...moduleAbi,
  ...parseAbi([
    // The token
    "function name() view returns (string)",
    "function symbol() view returns (string)",
    "function decimals() view returns (uint8)",
    "function totalSupply() view returns (uint256)",
    "function scaleNumerator() view returns (uint256)",
    "function scaleDenominator() view returns (uint256)",
    "function feeRecipient() view returns (address)",
    "function feeHook() view returns (address)",
    "function hook() view returns (address)",
    "function destinationGas(uint32 domain) view returns (uint256)",
    "function domains() view returns (uint32[])",
    "function interchainSecurityModule() view returns (address)",
    "function owner() view returns (address)",
    // The modules and their factories
    "function recipient() view returns (address)",
    "function maxCapacity() view returns (uint256)",
    "function DURATION() view returns (uint256)",
    "function paused() view returns (bool)",
    "function getAddress(address[] members, uint8 threshold) view returns (address)",
    // The timelock and the tree
    "function getMinDelay() view returns (uint256)",
    "function count() view returns (uint32)",
  ]),
] as const;

export const events = [
  ...treeAbi,
  ...parseAbi([
    "event ProcessId(bytes32 indexed id)",
    "event Upgraded(address indexed implementation)",
    "event Transfer(address indexed from, address indexed to, uint256 value)",
    "event OwnershipTransferred(address indexed previous, address indexed owner)",
    "event RoleGranted(bytes32 indexed role, address indexed account, address indexed sender)",
    "event RoleRevoked(bytes32 indexed role, address indexed account, address indexed sender)",
    "event CallScheduled(bytes32 indexed id, uint256 indexed index, address target, uint256 value, bytes data, bytes32 predecessor, uint256 delay)",
    "event CallExecuted(bytes32 indexed id, uint256 indexed index, address target, uint256 value, bytes data)",
    "event Cancelled(bytes32 indexed id)",
  ]),
] as const;
