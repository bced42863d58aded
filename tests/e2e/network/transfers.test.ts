// Transfers that wait, expire or are refused.

import assert from "node:assert/strict";
import { afterEach, before, describe, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";

import * as chain from "../chain.ts";
import { output, refused } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import { booksHold, settled } from "./books.ts";
import { network, until } from "./control.ts";
import * as orbit from "./orbit.ts";
import { balance, send, transfer } from "./transfer.ts";

const refunded = async (before: bigint) =>
  `refunded after ${await until("the refund", 90, async () => (await balance()) === before)} s`;

describe("transfers", () => {
  before(async () => {
    await send("10USDM");
    await settled();
  });
  afterEach(booksHold);

  test("five each way wait for a relayer that was killed", async (t) => {
    const before = await balance();
    await network("kill", "relayer");
    for (let i = 0; i < 5; i++) await send("1USDM");
    for (let i = 0; i < 5; i++) await orbit.send({ amount: 1_000_000n });
    assert.equal(await balance(), before - 5_000_000n);
    await network("start", "relayer");
    t.diagnostic(
      `all arrived after ${await until("all transfers", 90, async () => (await balance()) === before)} s`,
    );
  });

  test("a transfer right after the start of the relayer arrives", async () => {
    for (let i = 0; i < 3; i++) {
      await network("kill", "relayer");
      await network("start", "relayer");
      await send("1USDM");
      await settled();
    }
  });

  test("USDM that cannot arrive in time is refunded", async (t) => {
    const before = await balance();
    await network("kill", "relayer");
    await output(...transfer("1USDM"), "--expires", "60s");
    assert.equal(await balance(), before - 1_000_000n);
    await sleep(65_000);
    await network("start", "relayer");
    t.diagnostic(await refunded(before));
  });

  test("a coin that cannot arrive until a height is refunded", async (t) => {
    const trader = chain.address("trader");
    const before = await chain.coins(trader, "uusdc");
    await network("kill", "relayer");
    const height = BigInt(await orbit.client.getHeight()) + 5n;
    const value = MsgTransfer.fromPartial({
      sourcePort: orbit.coins.port_id,
      sourceChannel: orbit.coins.channel_id,
      token: { denom: "uusdc", amount: "1000000" },
      sender: trader,
      receiver: orbit.address("trader"),
      timeoutHeight: { revisionNumber: 1n, revisionHeight: height },
    });
    const client = await chain.connect("trader");
    const { code, rawLog } = await client.signAndBroadcast(
      trader,
      [{ typeUrl: MsgTransfer.typeUrl, value }],
      1.5,
    );
    client.disconnect();
    assert.equal(code, 0, rawLog);
    assert.equal(await chain.coins(trader, "uusdc"), before - 1_000_000n);
    await until(`block ${height} of orbit`, 60, async () => BigInt(await orbit.client.getHeight()) > height);
    await network("start", "relayer");
    const refunded = async () => (await chain.coins(trader, "uusdc")) === before;
    t.diagnostic(`refunded after ${await until("the refund", 60, refunded)} s`);
  });

  test("what the bridge refuses is refunded on orbit", async (t) => {
    const before = await orbit.balance(orbit.usdm);
    const returns = async (why: string) => {
      const refunded = async () => (await orbit.balance(orbit.usdm)) === before;
      t.diagnostic(`${why}: refunded after ${await until("the refund", 90, refunded)} s`);
    };
    await orbit.send({
      amount: 1_000_000n,
      memo: JSON.stringify({ wasm: { contract: protocol.usdm, msg: {} } }),
    });
    await returns("a memo that asks for a call");

    const direction = `home:${orbit.bridge.channel_id}`;
    await output("tx", "bridge", "pause", direction, "--from", "guardian");
    await orbit.send({ amount: 1_000_000n });
    await returns("a pause");
    await output("tx", "bridge", "unpause", direction, "--from", "deployer");
  });

  test("a transfer that cannot leave is refused before it is signed", async () => {
    const before = await balance();
    const direction = `out:${orbit.bridge.channel_id}`;
    await output("tx", "bridge", "pause", direction, "--from", "guardian");
    assert.equal((await refused(...transfer("1USDM"))).code, "paused");
    await output("tx", "bridge", "unpause", direction, "--from", "deployer");
    assert.equal((await refused(...transfer("1USDM", undefined, "channel-99"))).code, "not_listed");
    assert.equal((await refused(...transfer("1000001USDM"))).code, "bridge_limit");
    assert.equal(await balance(), before);
  });
});
