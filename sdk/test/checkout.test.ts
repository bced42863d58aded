import { expect, test } from "vitest";

import vectors from "../../tests/vectors/checkout.json" with { type: "json" };
import {
  CheckoutError,
  type InvoiceDetails,
  isCurrentRate,
  issueInvoice,
  localPrice,
  parseLink,
  parseRate,
  plainPrice,
  publicKey,
  readRate,
  usdmOf,
  verifyDetails,
} from "../src/index.js";

const { key, now } = vectors;

async function outcome(run: () => string | Promise<string>): Promise<string> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof CheckoutError) return error.reason;
    throw error;
  }
}

test.each(vectors.prices)("%s %s at %s is %s", async (typed, currency, rate, expected) => {
  const read = () => {
    const price = localPrice(typed, { currency, value: parseRate(rate) });
    return `${price.amount} / ${price.rate} = ${usdmOf(price)}`;
  };
  expect(await outcome(read)).toBe(expected);
});

test.each(vectors.sources as [unknown, string][])("the source %j gives %s", async (response, expected) => {
  expect(await outcome(() => localPrice("100", readRate(response, "MXN", "rates.test"), now).rate)).toBe(
    expected,
  );
});

test("a typed rate lasts for a day", () => {
  const rate = { currency: "MXN", value: "17", time: now };
  expect([86_400, 86_401].map((age) => isCurrentRate(rate, now + age))).toEqual([true, false]);
});

test.each([
  ["85.500", "BRL", "85.50"],
  ["12.345", "TND", "12.345"],
  ["600.00", "JPY", "600"],
  ["1.505", "ARS", "decimals"],
  ["1,500", "MXN", "number"],
])("a program's %s %s is %s", async (amount, currency, expected) => {
  expect(await outcome(() => plainPrice(amount, { currency, value: "5.4" }).amount)).toBe(expected);
});

type Issued = [string, InvoiceDetails & { return_url?: string }, string];

test.each(vectors.issued as Issued[])("issuing %s", async (id, { return_url, ...details }, expected) => {
  const request = {
    chainId: "mars-1",
    contract: "mars1payments",
    invoice: { merchant: 1, id, usdm: "5000000", expiry: now },
    details: { ...details, returnUrl: return_url },
  };
  expect(await outcome(async () => (await issueInvoice("", key, request)).link)).toBe(expected);
});

test.each(vectors.verified)("verifying %s", async (_, link, expected) => {
  const keys = ["02".repeat(33), await publicKey(key)];
  const verify = async () => {
    const { description, reference, returnUrl, price } = await verifyDetails(
      parseLink(link) ?? expect.unreachable(),
      keys,
    );
    return [description, reference, returnUrl, price?.amount].join("|");
  };
  expect(await outcome(verify)).toBe(expected);
});
