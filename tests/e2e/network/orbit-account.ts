// An account on the second chain of scripts/network, which uses nothing but standard transfers.

import assert from "node:assert/strict";

import { stringToPath } from "@cosmjs/crypto";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { GasPrice, SigningStargateClient } from "@cosmjs/stargate";
import { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";

import * as chain from "../chain.ts";
import { orbitRpc } from "./control.ts";
import { attribute } from "./tools.ts";

interface Transfer {
  /** Orbit's end of the channel. */
  channel: string;
  amount: bigint;
  denom: string;
  to: string;
  memo: string;
}

/** Connects a test account, or the account with this index of the test mnemonic. */
export async function orbitAccount(who: chain.Role | number) {
  const index = typeof who === "number" ? who : chain.accounts[who]?.index;
  const hdPaths = [stringToPath(`m/44'/118'/0'/0/${index}`)];
  const wallet = await DirectSecp256k1HdWallet.fromMnemonic(chain.mnemonic, { prefix: "orbit", hdPaths });
  const address = (await wallet.getAccounts())[0]?.address ?? assert.fail("the wallet has no account");
  const client = await SigningStargateClient.connectWithSigner(orbitRpc, wallet, {
    gasPrice: GasPrice.fromString("0.025umars"),
    broadcastPollIntervalMs: 250,
  });
  const balance = async (denom: string) => BigInt((await client.getBalance(address, denom)).amount);

  /** Sends coins to mars in one transaction. Returns the sequence of the first packet. */
  async function transfer(...transfers: Transfer[]): Promise<string> {
    const messages = transfers.map(({ channel, amount, denom, to, memo }) => ({
      typeUrl: MsgTransfer.typeUrl,
      value: MsgTransfer.fromPartial({
        sourcePort: "transfer",
        sourceChannel: channel,
        token: { denom, amount: String(amount) },
        sender: address,
        receiver: to,
        timeoutTimestamp: BigInt(Date.now() + 3_600_000) * 1_000_000n,
        memo,
      }),
    }));
    const sent = await client.signAndBroadcast(address, messages, 1.5);
    assert.equal(sent.code, 0, sent.rawLog);
    return attribute(sent, "send_packet", "packet_sequence");
  }
  return { address, client, balance, transfer };
}
