import { expect, test } from "vitest";

import vectors from "../../tests/vectors/checkout.json" with { type: "json" };
import { parseLink, Rpc, verifyPayment } from "../src/index.js";

const signed = parseLink(vectors.settled_link) ?? expect.unreachable();
const rpc = new Rpc("http://127.0.0.1:1");

test.each(vectors.settlements as [string, object, boolean][])(
  "a payment with %s",
  async (_, changes, expected) => {
    expect(await verifyPayment(rpc, { ...vectors.payment, ...changes }, signed)).toBe(expected);
  },
);
