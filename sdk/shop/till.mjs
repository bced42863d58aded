import { createPrivateKey, createPublicKey, generateKeyPairSync, sign, verify } from "node:crypto";

import { secretIn } from "./disk.mjs";

/** What precedes a compressed secp256k1 public key in DER. */
const SPKI_PREFIX = "3036301006072a8648ce3d020106052b8104000a032200";

/**
 * Needs no library, so the server also runs from the release archive, where none is installed.
 * @type {(text: string, signature: Uint8Array, publicKey: string) => boolean}
 */
export function isSignedBy(text, signature, publicKey) {
  const key = createPublicKey({
    key: Buffer.from(SPKI_PREFIX + publicKey, "hex"),
    format: "der",
    type: "spki",
  });
  return verify("sha256", Buffer.from(text), { key, dsaEncoding: "ieee-p1363" }, signature);
}

function newKey() {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "secp256k1" });
  return privateKey.export({ type: "pkcs8", format: "pem" }).toString();
}

/**
 * The till's key, which can do nothing but sign invoices.
 * @param {string} file
 */
export function openTill(file) {
  const key = createPrivateKey(secretIn(file, newKey));
  const { x = "", y = "" } = key.export({ format: "jwk" });
  const parity = Buffer.from(y, "base64url").readUInt8(31) % 2;
  return {
    publicKey: `0${2 + parity}${Buffer.from(x, "base64url").toString("hex")}`,
    /** @param {string} text */
    sign: (text) => sign("sha256", Buffer.from(text), { key, dsaEncoding: "ieee-p1363" }).toString("hex"),
  };
}
