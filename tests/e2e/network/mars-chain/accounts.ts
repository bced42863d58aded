// Contracts and test accounts on the Mars chain, where CosmJS pays its fees in USDM.

import assert from "node:assert/strict";

import { type ExecuteResult, SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { coins, GasPrice } from "@cosmjs/stargate";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { voucher } from "../channels.ts";

export const ONE = 1_000_000n;
/** It has this name on both chains. */
export const CHANNEL = "channel-0";
/** USDC here, and USDM on orbit. */
export const usdcHere = voucher({ port_id: "transfer", channel_id: CHANNEL }, "uusdc");
export const remoteUsdm = voucher({ port_id: "transfer", channel_id: CHANNEL }, "uusdm");

const deployed: Record<string, { address: string }> = chain.contracts;
export const gateway = deployed["gateway"]?.address ?? assert.fail("the network has no gateway");
export const bond = deployed["bond"]?.address ?? assert.fail("the network has no bond");

export async function execute(role: chain.Role, contract: string, msg: object): Promise<ExecuteResult> {
  const client = await chain.connect(role);
  return client.execute(chain.address(role), contract, msg, 1.6).finally(() => client.disconnect());
}

/** The tokens that back coins, the coins that circulate, and all tokens. */
export async function backing(token: string): Promise<Record<"locked" | "outside" | "supply", bigint>> {
  const { locked, outside } = await chain.reader.queryContractSmart(token, { coins: {} });
  const { total_supply } = await chain.reader.queryContractSmart(token, { token_info: {} });
  return { locked: BigInt(locked), outside: BigInt(outside), supply: BigInt(total_supply) };
}

/** Mints USDM, with a fee in USDC, and gives it to the test accounts. */
export async function fundAccounts(): Promise<void> {
  const options = { gasPrice: GasPrice.fromString(`0.02${usdcHere}`), broadcastPollIntervalMs: 250 };
  const client = await SigningCosmWasmClient.connectWithSigner(
    chain.rpc,
    await chain.signer("minter"),
    options,
  );
  const mint = { min_out: "1", deadline: (await chain.now()) + 600 };
  const roles = ["minter", "trader", "staker", "voter", "feeder1", "feeder2", "feeder3"] as const;
  await client.executeMultiple(
    chain.address("minter"),
    [
      { contractAddress: protocol.treasury, msg: { mint }, funds: coins(String(100n * ONE), usdcHere) },
      ...roles.map((role) => ({
        contractAddress: protocol.usdm,
        msg: { to_coins: { amount: String(10n * ONE), recipient: chain.address(role) } },
      })),
    ],
    3,
  );
  client.disconnect();
}
