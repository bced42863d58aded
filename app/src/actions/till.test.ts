import type { MerchantResponse } from "mars-sdk/schema/payments";
import { expect, test } from "vitest";

import { hasChanged, opened, tillOf } from "./till";

const YOU = "mars1you";
const shop = (merchant: number, details: Partial<MerchantResponse["details"]> = {}): MerchantResponse => ({
  merchant,
  details: { owner: YOU, payout: YOU, name: "Mars Cafe", keys: ["02ab"], ...details },
  ...{ payments: 0, paid: "0", refunded: "0", fees: "0" },
});

test("a till binds to the shop that its user opened, and to no copy of it", () => {
  const opening = { you: YOU, name: "Mars Cafe", publicKey: "02ab", after: 1 };
  const others = [
    shop(1),
    shop(2, { owner: "mars1stranger", payout: "mars1stranger" }),
    shop(3, { owner: "mars1stranger" }),
    shop(4, { payout: "mars1stranger" }),
    shop(5, { keys: [] }),
    shop(6, { name: "Kiosk" }),
  ];
  expect(opened(others, opening)).toBeUndefined();
  expect(opened([...others, shop(7)], opening)?.merchant).toBe(7);
});

test("a till notices another payout address or owner, but not another name", () => {
  const till = tillOf(shop(1), "key");
  const changes = [{ payout: "mars1stranger" }, { owner: "mars1stranger" }, { name: "Kiosk" }];
  expect(changes.map((details) => hasChanged(till, shop(1, details)))).toEqual([true, true, false]);
});
