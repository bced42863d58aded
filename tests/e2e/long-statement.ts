// Gives an account a long history, and measures its statement.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { text } from "node:stream/consumers";

import { toBech32 } from "@cosmjs/encoding";
import { calculateFee, coins } from "@cosmjs/stargate";
import { TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";

import * as chain from "./chain.ts";
import { binary, home } from "./marsd.ts";

const PER_TRANSACTION = 10;
/** Transactions that may wait for a block at once. */
const WAITING = 50;

export interface Paid {
  address: string;
  rows: number;
}

/** A new account that has received so many payments, ten in each transaction. */
export async function accountWith(rows: number, denom = chain.feeDenom): Promise<Paid> {
  const [fromAddress, toAddress] = [
    chain.address("trader"),
    toBech32(chain.network.bech32_prefix, randomBytes(20)),
  ];
  const value = { fromAddress, toAddress, amount: coins(1, denom) };
  const messages = Array.from({ length: PER_TRANSACTION }, () => ({
    typeUrl: "/cosmos.bank.v1beta1.MsgSend",
    value,
  }));
  const [client, fee] = [await chain.connect("trader"), calculateFee(400_000, chain.gasPrice)];
  const signer = { ...(await client.getSequence(fromAddress)), chainId: chain.network.chain_id };
  for (let sent = 1; sent * PER_TRANSACTION <= rows; sent++) {
    const tx = await client.sign(fromAddress, messages, fee, `invoice ${sent}`, signer);
    await client.broadcastTxSync(TxRaw.encode(tx).finish());
    signer.sequence++;
    if (sent % WAITING === 0) {
      const paid = BigInt(sent * PER_TRANSACTION);
      await chain.eventually("the payments", async () => (await chain.coins(toAddress, denom)) === paid);
    }
  }
  client.disconnect();
  return { address: toAddress, rows };
}

export async function timedStatement(
  { address, rows }: Paid,
  flags: string[],
): Promise<{ seconds: number; megabytes: number; progress: string }> {
  const start = performance.now();
  const place = ["--home", home, "--network", chain.networkFile];
  const child = spawn(binary, ["query", "statement", address, ...flags, ...place]);
  const progress = text(child.stderr);
  // It has built its output by now, and cannot exit before that is read.
  await once(child.stdout, "readable");
  const peak = /VmHWM:\s*(\d+) kB/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1];
  const output = await text(child.stdout);
  const seconds = (performance.now() - start) / 1000;
  assert.equal(output.split("invoice ").length - 1, rows, await progress);
  return { seconds, megabytes: Math.ceil((Number(peak) * 1024) / 1e6), progress: await progress };
}
