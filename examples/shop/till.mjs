import { createPrivateKey, generateKeyPairSync, sign } from "node:crypto";

import { secretIn } from "./disk.mjs";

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
