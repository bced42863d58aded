// The user handle of a restored passkey, in hex. It travels with the passkey, so every browser can tell that the
// passkey has no account of its own, and which words belong to it. Passkeys keep it for ever: never change the layout.

import { sha256 } from "@cosmjs/crypto";
import { fromHex, toHex } from "mars-sdk/wire";

const MARK = toHex(new TextEncoder().encode("mars-restored-1"));
const SALT_BYTES = 16;
const CHECK_BYTES = 16;

function handleOf(salt: string, entropy: Uint8Array): string {
  const check = sha256(fromHex(salt + MARK + toHex(entropy))).slice(0, CHECK_BYTES);
  return salt + MARK + toHex(check);
}

export const restoredHandle = (entropy: Uint8Array): string =>
  handleOf(toHex(crypto.getRandomValues(new Uint8Array(SALT_BYTES))), entropy);

export const isRestored = (user: string): boolean => user.startsWith(MARK, 2 * SALT_BYTES);

/** Whether the passkey was created for the words with this entropy. */
export const isFor = (user: string, entropy: Uint8Array): boolean =>
  user === handleOf(user.slice(0, 2 * SALT_BYTES), entropy);
