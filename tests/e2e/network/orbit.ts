// The second chain of scripts/network, and the channels to it.

import assert from "node:assert/strict";

import { fromBech32, toBech32 } from "@cosmjs/encoding";

import * as chain from "../chain.ts";
import { result } from "../marsd.ts";
import * as protocol from "../protocol.ts";
import { voucher } from "./channels.ts";
import { orbitAccount } from "./orbit-account.ts";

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
const trader = await orbitAccount("trader");
/** The trader's client and balances on orbit. */
export const { client, balance } = trader;

interface Transfer {
  channel?: Channel;
  amount: bigint;
  denom?: string;
  to?: string;
  memo?: string;
}

/** Sends USDM, or another coin, from the trader on orbit to mars. */
export async function send({
  channel = bridge,
  amount,
  denom = usdm,
  to = chain.address("trader"),
  memo = "",
}: Transfer) {
  await trader.transfer({ channel: channel.counterparty.channel_id, amount, denom, to, memo });
}
