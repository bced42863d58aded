import { Secp256k1, Secp256k1Signature, sha256 } from "@cosmjs/crypto";
import { expect, test } from "vitest";
import { newKey, parseLink, publicKey, signedLink } from "../src/invoice.js";
import { fromHex } from "../src/wire.js";

const invoice = { merchant: 1, id: "A-1001", usdm: "12500000", expiry: 1_800_000_900 };
const sign = (key: string) => signedLink("https://pay.test/", key, "mars-1", "mars1payments", invoice);

test("a link is read as it was written, and its signature is that of the till", async () => {
  const key = newKey();
  const signed = parseLink(await sign(key));
  expect(signed).toMatchObject({ chainId: "mars-1", contract: "mars1payments", invoice });
  const text = "mars-invoice-1\nmars-1\nmars1payments\n1\nA-1001\n12500000\n1800000900";
  const signature = Secp256k1Signature.fromFixedLength(fromHex(signed?.signature ?? ""));
  const pubkey = fromHex(await publicKey(key));
  expect(Secp256k1.verifySignature(signature, sha256(new TextEncoder().encode(text)), pubkey)).toBe(true);
});

test("what is not a whole payment link is refused", async () => {
  const link = await sign(newKey());
  for (const wrong of [
    "https://pay.test/",
    link.replace("&u=", "&v="),
    `${link}A`,
    link.replace("i=A", "i=%"),
  ]) {
    expect(parseLink(wrong), wrong).toBeUndefined();
  }
});
