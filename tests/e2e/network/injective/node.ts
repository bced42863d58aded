// Injective's node in the test network: its command line, its state, and the stand-in for the issuer's hook.

import assert from "node:assert/strict";
import { join } from "node:path";

import { get, home, injectiveRest, injectiveRpc, run, until } from "../control.ts";

export const CHAIN_ID = "injective-1";
/** It has this name on both chains. */
export const CHANNEL = "channel-0";
export const USDC = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";
/** scripts/tools/injective.sh says how INJ controls this contract. */
export const HOOK = "inj1zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3t5qxqh";
export const GAS_PRICE = 160_000_000n;
export const nodeHome = join(home, "injective-0");

export const injectived = async (...args: string[]) =>
  (await run("injectived", [...args, "--home", nodeHome])).stdout.trim();

export const user = await injectived("keys", "show", "minter", "--address");

export const { escrow_address: escrow } = await get<{ escrow_address: string }>(
  `${injectiveRest}/ibc/apps/transfer/v1/channels/${CHANNEL}/ports/transfer/escrow_address`,
);

export async function balance(rest: string, holder: string, denom: string): Promise<bigint> {
  const url = `${rest}/cosmos/bank/v1beta1/balances/${holder}/by_denom?denom=${encodeURIComponent(denom)}`;
  return BigInt((await get<{ balance: { amount: string } }>(url)).balance.amount);
}

/** Sends a transaction, by default of the user, and waits until it has succeeded. Returns its height. */
export async function transact(...args: string[]): Promise<number> {
  const from = args.includes("--from") ? [] : ["--from", user];
  const flags = [...from, "--chain-id", CHAIN_ID, "--node", injectiveRpc, "--yes", "--output", "json"];
  const fee = ["--gas", "auto", "--gas-adjustment", "1.5", "--gas-prices", `${GAS_PRICE}inj`];
  const sent = JSON.parse(await injectived("tx", ...args, ...flags, ...fee));
  assert.equal(sent.code, 0, sent.raw_log);
  type Included = { result: { height: string; tx_result: { code: number; log: string } } };
  const included = async () => (await get<Included>(`${injectiveRpc}/tx?hash=0x${sent.txhash}`)).result;
  await until("the transaction", 60, async () => (await included()).height !== undefined);
  const { height, tx_result } = await included();
  assert.equal(tx_result.code, 0, tx_result.log);
  return Number(height);
}

export const transfer = (receiver: string, coin: string, ...flags: string[]) =>
  transact(
    "ibc-transfer",
    "transfer",
    "transfer",
    CHANNEL,
    receiver,
    coin,
    "--packet-timeout-height",
    "0-0",
    ...flags,
  );

export const sendInj = (receiver: string, units: number) =>
  transact("bank", "send", user, receiver, `${units}inj`);

export async function height(): Promise<number> {
  type Status = { result: { sync_info: { latest_block_height: string } } };
  return Number((await get<Status>(`${injectiveRpc}/status`)).result.sync_info.latest_block_height);
}

export async function changesPower(block: number): Promise<boolean> {
  type Results = { result: { validator_updates: unknown[] | null } };
  const { result } = await get<Results>(`${injectiveRpc}/block_results?height=${block}`);
  return (result.validator_updates?.length ?? 0) > 0;
}
