// The links that releases issued are still read and verified.

import { expect, test } from "vitest";

import released from "../../tests/vectors/released-invoices.json" with { type: "json" };
import { isSigned } from "../src/checkout/signature.js";
import { invoiceText, parseLink, verifyDetails } from "../src/index.js";
import { fromHex } from "../src/wire.js";

test.each(released)("a link of $release: $name", async (expected) => {
  const { link, public_key, chain_id, contract, invoice, signature } = expected;
  const signed = parseLink(link) ?? expect.unreachable();
  expect(signed).toMatchObject({ chainId: chain_id, contract, invoice, signature });
  expect(await isSigned(invoiceText(signed), fromHex(signed.signature), [public_key])).toBe(true);

  const { return_url, ...details } = expected.details;
  expect(await verifyDetails(signed, [public_key])).toEqual({ ...details, returnUrl: return_url });
});
