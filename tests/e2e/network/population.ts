// The accounts of scripts/bench chain. They and their order are the same in every run.

import { createHash } from "node:crypto";

import { rawSecp256k1PubkeyToRawAddress } from "@cosmjs/amino";
import { Secp256k1 } from "@cosmjs/crypto";
import { toBech32 } from "@cosmjs/encoding";

export const PREFIX = "mars";
/** Deriving keys is slow, so at most this many accounts have one. Addresses are hashes, so those lie all over the state. */
const SENDERS = 20_000;

const hash = (text: string) => createHash("sha256").update(text).digest();
const random = (seed: string) => hash(seed).readUInt32BE();
const canSend = (index: number, size: number) => index % Math.ceil(size / SENDERS) === 0;

export const privateKey = (index: number) => hash(`key ${index}`);
/** Lower numbers belong to the test accounts, modules and contracts. */
export const accountNumber = (index: number) => 1_000 + index;

/** These addresses are evenly spread, in the order of their account numbers, so that the state is quick to build. */
function keylessAddress(index: number, size: number): Buffer {
  const address = hash(`address ${index}`).subarray(0, 20);
  address.writeUInt32BE(Math.floor((2 ** 32 * index) / size));
  return address;
}

export function account(index: number, size: number): { address: string; pubkey?: Uint8Array } {
  if (!canSend(index, size)) return { address: toBech32(PREFIX, keylessAddress(index, size)) };
  const pubkey = Secp256k1.compressPubkey(Secp256k1.makeKeypair(privateKey(index)).pubkey);
  return { address: toBech32(PREFIX, rawSecp256k1PubkeyToRawAddress(pubkey)), pubkey };
}

/** Yields the indices of senders and receivers. No account sends again until all with a key have sent. */
export function* draw(size: number): Generator<{ from: number; to: number }, never> {
  const senders = [...Array(size).keys()]
    .filter((index) => canSend(index, size))
    .map((from) => ({ from, rank: random(`sender ${from}`) }))
    .sort((one, other) => one.rank - other.rank);
  for (let pass = 0; ; pass++) {
    for (const { from } of senders) yield { from, to: random(`receiver ${pass} ${from}`) % size };
  }
}
