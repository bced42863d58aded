// A till's signatures: ECDSA on secp256k1 over the SHA-256 of a text. The library is loaded on first use.

import { fromBase64, fromHex, toBase64 } from "../wire.js";

export const fromBase64Url = (text: string) => fromBase64(text.replaceAll("-", "+").replaceAll("_", "/"));
export const toBase64Url = (bytes: Uint8Array) =>
  toBase64(bytes).replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");

/** A private key, or a function that returns the 64-byte signature of a text. Both are in hexadecimal digits. */
export type TillKey = string | ((text: string) => string | Promise<string>);

export async function signText(text: string, key: TillKey): Promise<Uint8Array> {
  if (typeof key === "function") return fromHex(await key(text));
  const { Secp256k1, sha256 } = await import("@cosmjs/crypto");
  const made = Secp256k1.createSignature(sha256(new TextEncoder().encode(text)), fromHex(key));
  return Uint8Array.of(...made.r(32), ...made.s(32));
}

/** Whether one of the public keys signed the text. */
export async function isSigned(text: string, signature: Uint8Array, keys: string[]): Promise<boolean> {
  const { Secp256k1, Secp256k1Signature, sha256 } = await import("@cosmjs/crypto");
  const hash = sha256(new TextEncoder().encode(text));
  return keys.some((key) => {
    try {
      return Secp256k1.verifySignature(Secp256k1Signature.fromFixedLength(signature), hash, fromHex(key));
    } catch {
      return false; // The key or the signature is malformed.
    }
  });
}
