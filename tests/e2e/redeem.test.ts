// Redeeming USDM: it is paid in XMS at the high price less 0.3 %, within the budget of the epoch.

import assert from "node:assert/strict";
import { before, describe, test } from "node:test";

import type { ExecuteResult } from "@cosmjs/cosmwasm";

import { tradeRefusedEverywhere } from "./attempts.ts";
import * as chain from "./chain.ts";
import { output } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import * as rules from "./rules.ts";
import { withBudget, withUsdm } from "./stage.ts";

const minter = chain.address("minter");
const trader = chain.address("trader");
const amount = 40_000_000n;

/** The XMS paid for an amount of USDM: $1 each less the fee, rounded down. */
const payout = (usdm: bigint, high: string) =>
  (usdm * (10_000n - rules.redeemFee) * 10n ** 18n) / (10_000n * protocol.atomics(high));

/** Runs the redemption `act` of `holder`, checks all balances, and returns the XMS received. */
async function paid(holder: string, act: () => Promise<unknown>): Promise<bigint> {
  const read = async () => ({
    usdm: await chain.tokens(holder, protocol.usdm),
    xms: await chain.tokens(holder, protocol.xms),
    treasury: await chain.tokens(protocol.treasury, protocol.xms),
    ...(await protocol.solvency()),
  });
  const before = await read();
  await act();
  const now = await read();
  const xms = now.xms - before.xms;
  assert.equal(now.usdm, before.usdm - amount, "the holder's USDM is taken");
  assert.equal(BigInt(now.usdm_supply), BigInt(before.usdm_supply) - amount, "USDM is burned");
  assert.equal(BigInt(now.redeemed), BigInt(before.redeemed) + amount);
  assert.equal(BigInt(now.reserve), BigInt(before.reserve) - xms, "XMS is paid from the reserve");
  assert.equal(now.treasury, before.treasury - xms);
  return xms;
}

describe("redeeming USDM", () => {
  before(async () => {
    await withUsdm("minter", amount);
    await withUsdm("trader", 20_000_000_000n);
    await withBudget(3n * amount);
  });

  test("marsd: pays XMS at the high price less 0.3 %, exactly", async () => {
    const high = await protocol.redemptionPrice();
    const xms = await paid(minter, () =>
      output("tx", "treasury", "redeem", `${amount}uusdm`, "--from", "minter"),
    );
    assert.equal(xms, payout(amount, high));
  });

  for (const mode of chain.signModes) {
    test(`CosmJS, sign mode ${mode}: sends USDM with a message, and receives the same amount`, async () => {
      const client = await chain.connect("trader", mode);
      const high = await protocol.redemptionPrice();
      const hook = {
        redeem: {
          min_out: String(payout(amount, high)),
          deadline: (await chain.now()) + 300,
          recipient: null,
        },
      };
      const msg = Buffer.from(JSON.stringify(hook)).toString("base64");
      let events: ExecuteResult["events"] = [];
      const xms = await paid(trader, async () => {
        const send = { send: { contract: protocol.treasury, amount: String(amount), msg } };
        ({ events } = await client.execute(trader, protocol.usdm, send, chain.gasFactor));
      });
      client.disconnect();
      assert.equal(xms, payout(amount, high));

      const event = events.find(({ type }) => type === "wasm-mars_redeem");
      const attributes = Object.fromEntries((event?.attributes ?? []).map(({ key, value }) => [key, value]));
      assert.deepEqual(
        [
          attributes["sender"],
          attributes["recipient"],
          attributes["usdm"],
          attributes["price"],
          attributes["xms"],
        ],
        [trader, trader, String(amount), high, String(xms)],
      );
    });
  }

  test("rejects more than the budget of the epoch", async () => {
    const { level, capacity } = (await protocol.epoch()).epoch_budget;
    const asked = 2n * BigInt(capacity);
    // The budget refills during the test, and the end of an epoch would set it again from the amounts minted
    // and redeemed.
    const min = (BigInt(level) * 99n) / 100n;
    await tradeRefusedEverywhere(
      "trader",
      { name: "redeem", amount: `${asked}uusdm` },
      {
        code: "epoch_budget",
        value: String(asked),
        limit: [min, asked],
      },
    );
  });

  test("all invariants of the contracts hold", async () => {
    assert.deepEqual(await protocol.brokenInvariants(), []);
  });
});
