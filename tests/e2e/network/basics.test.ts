// What must always work.

import assert from "node:assert/strict";
import { afterEach, describe, test } from "node:test";

import * as chain from "../chain.ts";
import { output } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import { booksHold } from "./books.ts";
import { network, producesBlocks, timed, until } from "./control.ts";
import * as orbit from "./orbit.ts";
import { balance, send } from "./transfer.ts";

describe("the network", () => {
  afterEach(booksHold);

  test("one of four validators is killed: blocks continue, and it catches up", async (t) => {
    const usual = await producesBlocks();
    await network("kill", "mars-3");
    t.diagnostic(`${usual} s per block with four validators, ${await producesBlocks()} s with three`);
    await output("tx", "treasury", "mint", "10USDC", "--from", "trader");
    await timed(t, "caught up", () => network("start", "mars-3"));
  });

  test("USDM can be sent to orbit and back", async (t) => {
    const [here, there] = [await balance(), await orbit.balance(orbit.usdm)];
    await send("5USDM");
    const arrived = async () => (await orbit.balance(orbit.usdm)) === there + 5_000_000n;
    t.diagnostic(`arrived on orbit after ${await until("USDM to arrive", 60, arrived)} s`);
    assert.equal(await balance(), here - 5_000_000n);
    await orbit.send({ amount: 2_000_000n });
    const returned = async () => (await balance()) === here - 3_000_000n;
    t.diagnostic(`returned after ${await until("USDM to return", 60, returned)} s`);
  });

  test("a transfer to an invalid address on orbit is refunded", async (t) => {
    const before = await balance();
    await send("1USDM", "nobody");
    t.diagnostic(
      `refunded after ${await until("the refund", 60, async () => (await balance()) === before)} s`,
    );
  });

  test("a transfer to an invalid address here is refunded", async (t) => {
    const before = await orbit.balance(orbit.usdm);
    await orbit.send({ amount: 1_000_000n, to: "nobody" });
    const refunded = async () => (await orbit.balance(orbit.usdm)) === before;
    t.diagnostic(`refunded after ${await until("the refund", 60, refunded)} s`);
    assert.equal(await chain.tokens(chain.contracts.bridge.address, protocol.usdm), 3_000_000n);
  });
});
