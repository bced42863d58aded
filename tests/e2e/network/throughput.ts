// Measures gas and transactions per second on one validator, and prints a table row for each kind of transaction. Used by
// scripts/bench chain. All transactions are signed before the clock starts.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

import { toUtf8 } from "@cosmjs/encoding";
import type { EncodeObject } from "@cosmjs/proto-signing";
import { assertIsDeliverTxSuccess, calculateFee, type Coin, coins } from "@cosmjs/stargate";
import { Comet38Client } from "@cosmjs/tendermint-rpc";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";

import * as chain from "../chain.ts";
import * as protocol from "../protocol.ts";
import { home } from "./control.ts";

const count = Number(process.env["LOAD_COUNT"] ?? assert.fail("LOAD_COUNT is not set"));
const isMarsChain = chain.feeDenom === "uusdm";
const [sender, recipient] = [chain.address("minter"), chain.address("trader")];
const client = await chain.connect("minter");
const comet = await Comet38Client.connect(chain.rpc);

const execute = (contract: string, msg: object, funds: Coin[] = []): EncodeObject => ({
  typeUrl: MsgExecuteContract.typeUrl,
  value: MsgExecuteContract.fromPartial({ sender, contract, msg: toUtf8(JSON.stringify(msg)), funds }),
});
const send = (denom: string): EncodeObject =>
  ({ typeUrl: MsgSend.typeUrl, value: { fromAddress: sender, toAddress: recipient, amount: coins(10_000, denom) } });
const terms = { min_out: "1", deadline: (await chain.now()) + 3_600 };
const mint = (amount: number) => execute(protocol.treasury, { mint: terms }, coins(amount, "uusdc"));
const swap = execute(protocol.swap, { swap: { route: [{ pool: 1, ask: { cw20: protocol.xms } }], ...terms } }, coins(100_000, "uusdc"));
const toCoins = (token: string) => execute(token, { to_coins: {} });

const kinds: Record<string, EncodeObject[]> = {
  "bank send": [send("uusdc")],
  "pay in USDM": [isMarsChain ? send("uusdm") : execute(protocol.usdm, { transfer: { recipient, amount: "10000" } })],
  mint: [mint(1_000_000)],
  swap: [swap],
  ...(isMarsChain && {
    "mint, paid out as coins": [mint(1_000_000), toCoins(protocol.usdm)],
    "swap, paid out as coins": [swap, toCoins(protocol.xms)],
  }),
};

/** Milliseconds of processor time that the node has used. Other programs on the machine hardly affect them. */
function nodeTime(): number {
  const [id] = readFileSync(join(home, "run/mars-0"), "utf8").split(" ");
  const [user, system] = readFileSync(`/proc/${id}/stat`, "utf8").split(" ").slice(13, 15);
  return 10 * (Number(user) + Number(system));
}

async function sign(messages: EncodeObject[]): Promise<Uint8Array[]> {
  // The first one of its kind costs more.
  assertIsDeliverTxSuccess(await client.signAndBroadcast(sender, messages, 3));
  const fee = calculateFee(Math.round(1.2 * (await client.simulate(sender, messages, ""))) + 30_000, chain.gasPrice);
  const { accountNumber, sequence } = await client.getSequence(sender);
  return Promise.all(Array.from({ length: count }, async (_, index) => {
    const signer = { accountNumber, sequence: sequence + index, chainId: chain.network.chain_id };
    return TxRaw.encode(await client.sign(sender, messages, fee, "", signer)).finish();
  }));
}

/** Returns the gas of a transaction, how many succeed in a second, and the node's milliseconds for each. */
async function measure(messages: EncodeObject[]): Promise<string[]> {
  const signed = await sign(messages);
  const [first, start, timeBefore] = [await client.getHeight(), Date.now(), nodeTime()];
  let hash = "";
  for (const tx of signed) hash = await client.broadcastTxSync(tx);
  const last = await chain.eventually("the last transaction", 300, async () => (await client.getTx(hash)) ?? false);
  const [seconds, time] = [(Date.now() - start) / 1000, nodeTime() - timeBefore];

  let failed = 0;
  for (let height = first + 1; height <= last.height; height++) {
    failed += (await comet.blockResults(height)).results.filter(({ code }) => code !== 0).length;
  }
  if (failed > 0) throw new Error(`${failed} transactions failed`);
  return [last.gasUsed.toLocaleString("en"), (count / seconds).toFixed(0), (time / count).toFixed(1)];
}

const firstFee = calculateFee(1_500_000, isMarsChain ? "0.08uxms" : chain.gasPrice);
const firstUsdm = [mint(10_000_000_000), ...(isMarsChain ? [toCoins(protocol.usdm)] : [])];
assertIsDeliverTxSuccess(await client.signAndBroadcast(sender, firstUsdm, firstFee));
for (const [kind, messages] of Object.entries(kinds)) {
  // When an epoch ends in a run, mints lack the gas to close it.
  const figures = await measure(messages).catch(() => measure(messages));
  console.log(`| ${[kind, isMarsChain ? "Mars chain" : "plain wasmd", ...figures].join(" | ")} |`);
}
assert.deepEqual(await protocol.brokenInvariants(), []);
chain.disconnect();
