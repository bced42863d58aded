// Today's upgrade plan, and transactions whose results it changes.

import { toUtf8 } from "@cosmjs/encoding";
import { BroadcastTxError, calculateFee, coin } from "@cosmjs/stargate";
import { TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { attribute, validatorAddress } from "../tools.ts";

export const PLAN = "surrogates";

const sender = chain.address("trader");
const fee = calculateFee(600_000, chain.gasPrice);

/** What a first delegation has earned when a second one in the same transaction claims its reward. */
export async function zeroReward(): Promise<string> {
  const delegate = {
    typeUrl: "/cosmos.staking.v1beta1.MsgDelegate",
    value: { delegatorAddress: sender, validatorAddress: await validatorAddress(0), amount: coin(1, "uxms") },
  };
  const client = await chain.connect("trader");
  const { events } = await client
    .signAndBroadcast(sender, [delegate, delegate], fee)
    .finally(() => client.disconnect());
  return attribute({ events: [...events].reverse() }, "withdraw_rewards", "amount");
}

/** Sends an unpaired surrogate under an Amino signature for U+FFFD. Returns "in a block", or why the node refuses it. */
export async function unpairedSurrogate(): Promise<string> {
  const call = (text: string) => ({
    typeUrl: "/cosmwasm.wasm.v1.MsgExecuteContract",
    value: { sender, contract: protocol.usdm, msg: toUtf8(`{"note":"${text}"}`), funds: [] },
  });
  const client = await chain.connect("trader", "amino");
  try {
    const signed = await client.sign(sender, [call("\\ufffd")], fee, "");
    const bodyBytes = client.registry.encodeTxBody({ messages: [call("\\ud83d")] });
    await client.broadcastTx(TxRaw.encode({ ...signed, bodyBytes }).finish(), 60_000, 250);
    return "in a block";
  } catch (error) {
    if (error instanceof BroadcastTxError) return error.message;
    throw error;
  } finally {
    client.disconnect();
  }
}
