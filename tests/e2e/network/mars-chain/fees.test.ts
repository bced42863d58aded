// What the chain's own node and its genesis refuse, and what that costs.

import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { assertIsDeliverTxSuccess, coins } from "@cosmjs/stargate";

import * as chain from "../../chain.ts";
import { operator, wasmd } from "../tools.ts";
import { doctor } from "./doctor.ts";
import { authority, proposer, XMS_GAS_PRICE } from "./proposals.ts";

describe("fees and messages", () => {
  test("doctor finds the chain closed", async () => {
    for (const check of ["fees", "messages", "parameters", "permissions"])
      assert.match(await doctor(`chain ${check}`), /^ok: /);
  });

  test("only the chain's governance can close a code", async () => {
    assert.deepEqual(
      new Set((await chain.reader.getCodes()).map(({ creator }) => creator)),
      new Set([authority]),
    );
  });

  test("a fee of two coins and a disabled message are refused", async () => {
    const refusal = async (...args: string[]) =>
      JSON.parse(await wasmd(0, "tx", ...args, ...operator)).raw_log;
    assert.match(
      await refusal("bank", "send", proposer, proposer, "1uxms", "--fees", "1sats,48000uxms"),
      /the fee has 2 coins/,
    );
    const vesting = ["vesting", "create-permanent-locked-account", chain.address("trader"), "1uxms"];
    assert.match(await refusal(...vesting, "--gas-prices", XMS_GAS_PRICE), /tx type not allowed/);
  });

  test("a payment in USDM uses at most 3% more gas than the 71,000 of stock wasmd", async (t) => {
    const client = await chain.connect("trader");
    t.after(() => client.disconnect());
    const pay = () =>
      client.sendTokens(chain.address("trader"), chain.address("minter"), coins(1_000_000, "uusdm"), 2);
    // An account's first transaction also stores its key.
    await pay();
    const payment = await pay();
    assertIsDeliverTxSuccess(payment);
    t.diagnostic(`${payment.gasUsed} gas`);
    assert.ok(payment.gasUsed <= 73_130n, String(payment.gasUsed));
  });
});
