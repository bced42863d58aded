// A coin without new price reports for two minutes has no price, so it cannot be used to mint.

import assert from "node:assert/strict";
import { before, describe, test } from "node:test";

import { tradeRefusedEverywhere } from "./attempts.ts";
import * as chain from "./chain.ts";
import { moveTo } from "./clock.ts";
import * as protocol from "./protocol.ts";
import { reportUnfedPrice, unfed, withTestSettings } from "./stage.ts";

describe("an expired price", () => {
  before(async () => {
    await withTestSettings();
    await reportUnfedPrice();
    await moveTo((await chain.now()) + unfed.maxAge + 1);
  });

  test("prevents minting, with the oracle's reason", async () => {
    const { price, refusal } = await protocol.price(unfed.asset);
    assert.equal(price, null);
    assert.deepEqual([refusal?.code, refusal?.value, refusal?.limit], ["no_price", "0", "3"]);

    await tradeRefusedEverywhere(
      "minter",
      { name: "mint", amount: `1000000${unfed.denom}` },
      {
        code: "no_price",
        value: `${refusal?.message}: 0 of 3`,
        limit: "a fresh price",
      },
    );
  });
});
