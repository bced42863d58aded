// The second chain of scripts/network, and the channels to it.

import assert from "node:assert/strict";

import { fromBech32, toBech32 } from "@cosmjs/encoding";
import { stringToPath } from "@cosmjs/crypto";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { type DeliverTxResponse, SigningStargateClient } from "@cosmjs/stargate";
import { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";

import * as chain from "../chain.ts";
import { result } from "../marsd.ts";
import { orbitRpc } from "./control.ts";
import { voucher } from "./books.ts";
import * as protocol from "../protocol.ts";

/** The client of orbit on mars. */
export interface Client {
  id: string;
  chain_id: string;
  status: string;
}

export interface Channel {
  channel_id: string;
  port_id: string;
  counterparty: { port_id: string; channel_id: string };
  client: Client;
}

export const channels = () => result<Channel[]>("query", "ibc", "channels");
const known = await channels();
const first = (port: RegExp) =>
  known.find(({ port_id }) => port.test(port_id)) ?? assert.fail(`there is no channel with the port ${port}`);
/** The channel of USDM and XMS, and that of coins. */
export const bridge = first(/^wasm\./);
export const coins = first(/^transfer$/);

/** USDM on orbit. */
export const usdm = voucher(bridge.counterparty, `cw20:${protocol.usdm}`);

export const address = (role: chain.Role) => toBech32("orbit", fromBech32(chain.address(role)).data);
const trader = address("trader");

const wallet = await DirectSecp256k1HdWallet.fromMnemonic(chain.mnemonic, {
  prefix: "orbit",
  hdPaths: [stringToPath(`m/44'/118'/0'/0/${chain.accounts["trader"]?.index}`)],
});
export const client = await SigningStargateClient.connectWithSigner(orbitRpc, wallet, {
  gasPrice: chain.gasPrice,
  broadcastPollIntervalMs: 250,
});

/** The trader's balance on orbit. */
export const balance = async (denom: string) => BigInt((await client.getBalance(trader, denom)).amount);

interface Transfer {
  channel?: Channel;
  amount: bigint;
  denom?: string;
  to?: string;
  memo?: string;
}

/** Sends USDM, or another coin, from the trader on orbit to mars. */
export async function send({ channel = bridge, amount, denom = usdm, to = chain.address("trader"), memo = "" }: Transfer) {
  const value = MsgTransfer.fromPartial({
    sourcePort: channel.counterparty.port_id,
    sourceChannel: channel.counterparty.channel_id,
    token: { denom, amount: String(amount) },
    sender: trader,
    receiver: to,
    timeoutTimestamp: BigInt(Date.now() + 600_000) * 1_000_000n,
    memo,
  });
  const message = { typeUrl: MsgTransfer.typeUrl, value };
  const sent: DeliverTxResponse = await client.signAndBroadcast(trader, [message], 1.5);
  assert.equal(sent.code, 0, sent.rawLog);
}
