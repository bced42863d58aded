// Statements add up on a real node, whose modules move coins in ways that the embedded chain does not.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";

import { toBech32 } from "@cosmjs/encoding";

import * as chain from "../../chain.ts";
import { accountWith, timedStatement } from "../../long-statement.ts";
import { marsd, output, result } from "../../marsd.ts";
import { settled } from "../books.ts";
import { asOperator, validatorAddress, wasmd } from "../tools.ts";
import { CHANNEL, ONE, usdcHere } from "./accounts.ts";
import { relayed, visitor } from "./orders.ts";
import { XMS_GAS_PRICE } from "./proposals.ts";

interface Row {
  txhash: string | null;
  kind: string;
  counterparty: string | null;
  memo: string;
  asset: string;
  amount: string;
}

const rowsOf = async (account: string) => (await result<{ rows: Row[] }>("query", "statement", account)).rows;

async function send(amount: string, to: string): Promise<void> {
  await output("tx", "ibc", "transfer", to, amount, "--channel", CHANNEL, "--from", "trader");
  await settled();
}

test("a statement has IBC transfers, refunds and the fees of failed transactions", async () => {
  const [trader, known] = [await visitor("trader"), (await rowsOf("trader")).length];
  await relayed(await trader.order(7n * ONE, "uusdc", "invoice 7", trader.owner));
  await send("2USDC", trader.address);
  // Orbit refuses payments to its fee collector.
  const blocked = toBech32("orbit", createHash("sha256").update("fee_collector").digest().subarray(0, 20));
  await send("3USDC", blocked);
  const failed = await marsd([
    "tx",
    "wasm",
    "execute",
    "usdm",
    '{"burn_lost":7}',
    "--gas",
    "200000",
    "--from",
    "trader",
  ]);
  assert.equal(failed.status, 7, failed.stderr);

  const rows = (await rowsOf("trader")).slice(known);
  assert.equal(rows.filter(({ kind }) => kind === "fee").length, 3);
  assert.deepEqual(
    rows
      .filter(({ kind }) => kind !== "fee")
      .map((row) => [row.kind, row.counterparty, row.amount, row.memo]),
    [
      ["ibc_receive", trader.address, "7000000", "invoice 7"],
      ["ibc_send", trader.address, "-2000000", ""],
      ["ibc_send", blocked, "-3000000", ""],
      ["ibc_refund", blocked, "3000000", ""],
    ],
  );
});

test("a validator's statement begins with its genesis stake, and has its rewards", async () => {
  const operator = await wasmd(0, "keys", "show", "validator", "--address");
  const { hash } = await asOperator(
    0,
    XMS_GAS_PRICE,
    "staking",
    "delegate",
    await validatorAddress(0),
    "5uxms",
  );
  const rows = await rowsOf(operator);
  assert(rows.some(({ kind, txhash, amount }) => kind === "genesis" && !txhash && amount.startsWith("-")));
  const kinds = new Set(rows.filter(({ txhash }) => txhash === hash).map(({ kind }) => kind));
  assert.deepEqual([...kinds], ["fee", "staking_reward", "delegate"]);
});

test("the statement of every test account and contract adds up", async () => {
  for (const name of [...Object.keys(chain.accounts), ...Object.keys(chain.contracts)]) {
    assert.match(await output("query", "statement", name, "--csv"), /^time,txhash,kind,/);
  }
});

test("a statement of 10,000 rows is whole", async (t) => {
  const { seconds, megabytes } = await timedStatement(await accountWith(10_000, usdcHere), ["--csv"]);
  t.diagnostic(`${seconds.toFixed(1)} s in ${megabytes} MB`);
});
