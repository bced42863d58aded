// What Hyperlane's validators sign, and the files in which they publish it.

import { parseJson } from "mars-sdk";
import { concat, encodePacked, type Hex, keccak256, size } from "viem";
import { Failure } from "./errors.ts";

/** A message's place in the Merkle tree of the chain that sent it. */
export type Leaf = { domain: number; tree: Hex; index: number; id: Hex };

export type Checkpoint = Leaf & { root: Hex };

/** Half the order of secp256k1. Hyperlane's Solidity contracts reject a signature with a larger `s`. */
const MAX_S = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0n;

/** The hash that a validator signs, as an EIP-191 message. */
export function digestOf({ domain, tree, root, index, id }: Checkpoint): Hex {
  const origin = keccak256(encodePacked(["uint32", "bytes32", "string"], [domain, tree, "HYPERLANE"]));
  return keccak256(encodePacked(["bytes32", "bytes32", "uint32", "bytes32"], [origin, root, index, id]));
}

/** The metadata for a multisig module. The signatures must be in the order of its validators. */
export const proofOf = ({ tree, root, index }: Checkpoint, signatures: Hex[]): Hex =>
  concat([encodePacked(["bytes32", "bytes32", "uint32"], [tree, root, index]), ...signatures]);

/** The metadata for an aggregation: a range of bytes for each module. Their order varies, so all get the proof. */
export function aggregated(proof: Hex, modules: number): Hex {
  const start = 8 * modules;
  const range = encodePacked(["uint32", "uint32"], [start, start + size(proof)]);
  return concat([...Array<Hex>(modules).fill(range), proof]);
}

/** Reads an untrusted file. Its other fields are ignored, because the signature must fit the leaf that we know. */
export function parseCheckpoint(text: string): { root: Hex; signature: Hex } {
  const file = readFile(text);
  const root = bytesIn("root", file?.value?.checkpoint?.root, 32);
  const signature = bytesIn("signature", file?.serialized_signature, 65);
  // viem accepts other forms, with which one validator could spoil a whole proof.
  if (!/1[bc]$/.test(signature) || BigInt(`0x${signature.slice(66, 130)}`) > MAX_S) {
    throw new Failure("bad_checkpoint", "its signature is not in canonical form");
  }
  return { root, signature };
}

function readFile(
  text: string,
): { value?: { checkpoint?: { root?: unknown } }; serialized_signature?: unknown } | null {
  try {
    return parseJson(text);
  } catch {
    // The parser's message would quote the file.
    throw new Failure("bad_checkpoint", "its checkpoint is not JSON");
  }
}

function bytesIn(field: string, value: unknown, length: number): Hex {
  if (typeof value !== "string" || !new RegExp(`^0x[0-9a-fA-F]{${2 * length}}$`).test(value)) {
    throw new Failure("bad_checkpoint", `its ${field} is not ${length} bytes of hex`);
  }
  return value.toLowerCase() as Hex;
}
