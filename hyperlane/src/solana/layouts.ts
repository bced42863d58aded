// The leading fields of the accounts of Hyperlane's programs, which are in Borsh.

import * as kit from "@solana/kit";

const [u8, u32, u64] = [kit.getU8Decoder(), kit.getU32Decoder(), kit.getU64Decoder()];
const [address, struct, optional] = [kit.getAddressDecoder(), kit.getStructDecoder, kit.getNullableDecoder];
const hex = (bytes: number) => kit.fixDecoderSize(kit.getBase16Decoder(), bytes);

/** Whether the account is initialized, and its bump seed. */
const HEADER = ["header", hex(2)] as const;

export const tokenLayout = struct([
  HEADER,
  ["mailbox", address],
  ["processAuthority", address],
  ["dispatchBump", u8],
  ["decimals", u8],
  ["remoteDecimals", u8],
  ["owner", optional(address)],
  ["module", optional(address)],
  ["paymaster", optional(hex(65))],
  ["destinationGas", kit.getMapDecoder(u32, u64)],
  ["routers", kit.getMapDecoder(u32, hex(32))],
]);

export const outboxLayout = struct([
  ["initialized", u8],
  ["domain", u32],
]);

export const DISPATCHED_PREFIX = Buffer.from("\x01DISPATCH");

export const dispatchedLayout = struct([
  ["prefix", hex(DISPATCHED_PREFIX.length)],
  ["nonce", u32],
  ["slot", u64],
  ["unique", address],
  ["message", kit.getBase16Decoder()],
]);

export const announceLayout = struct([HEADER, ["mailbox", address]]);

export const locationsLayout = struct([
  HEADER,
  ["locations", kit.getArrayDecoder(kit.addDecoderSizePrefix(kit.getUtf8Decoder(), u32))],
]);

const Kind = { multisig: 1, aggregation: 2, pause: 4, limit: 6 };
const exactly = (...bytes: number[]) => kit.getConstantDecoder(Uint8Array.from(bytes));

export const MODULE_PARTS = 3;

/** A composite module with the parts of deploy/hyperlane/solana-token.yaml. Any other fails to decode. */
export const moduleLayout = struct([
  HEADER,
  ["owner", optional(address)],
  ["hasRoot", exactly(1)],
  ["aggregation", exactly(Kind.aggregation)],
  ["partsNeeded", u8],
  ["parts", exactly(MODULE_PARTS, 0, 0, 0)],
  ["multisig", exactly(Kind.multisig)],
  ["validators", kit.getArrayDecoder(hex(20))],
  ["threshold", u8],
  ["limit", exactly(Kind.limit)],
  ["capacity", u64],
  ["recipient", optional(address)],
  ["level", u64],
  ["updated", u64],
  ["mailbox", address],
  ["pause", exactly(Kind.pause)],
]);
