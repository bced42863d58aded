// Encrypts the entropy of a recovery phrase under a passkey's secret. Stored copies depend on every constant here.

import { fromHex, toHex } from "mars-sdk/wire";

const INFO = new TextEncoder().encode("mars-restored-1 encryption");
const NONCE_BYTES = 12;

async function keyOf(secret: Uint8Array): Promise<CryptoKey> {
  return crypto.subtle.deriveKey(
    { name: "HKDF", hash: "SHA-256", salt: new Uint8Array(), info: INFO },
    await crypto.subtle.importKey("raw", new Uint8Array(secret), "HKDF", false, ["deriveKey"]),
    { name: "AES-GCM", length: 256 },
    false,
    ["encrypt", "decrypt"],
  );
}

export async function seal(entropy: Uint8Array, secret: Uint8Array): Promise<string> {
  const iv = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
  const sealed = await crypto.subtle.encrypt(
    { name: "AES-GCM", iv },
    await keyOf(secret),
    new Uint8Array(entropy),
  );
  return toHex(iv) + toHex(new Uint8Array(sealed));
}

/** Undefined if the secret is another one, or the copy is damaged. */
export async function unseal(sealed: string, secret: Uint8Array): Promise<Uint8Array | undefined> {
  const key = await keyOf(secret);
  try {
    const bytes = new Uint8Array(fromHex(sealed));
    const iv = bytes.slice(0, NONCE_BYTES);
    return new Uint8Array(
      await crypto.subtle.decrypt({ name: "AES-GCM", iv }, key, bytes.slice(NONCE_BYTES)),
    );
  } catch {
    return undefined;
  }
}
