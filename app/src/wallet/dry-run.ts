// Simulates messages sent by the MarsDAO. The chain simulates for any sender, without a signature.

import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { MsgExecuteContract, MsgMigrateContract, MsgUpdateAdmin } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import type { Any } from "cosmjs-types/google/protobuf/any";
import { NodeError } from "mars-sdk";
import { accountOf, simulate } from "mars-sdk/signing";
import { fromBase64 } from "mars-sdk/wire";

import type { Live } from "../chain/live";
import type { ChainMessage } from "../proposal/proposal";

export type DryRun = { succeeds: boolean | undefined; text: string };

/** A message as it would be in a transaction of `sender`; undefined for unsupported kinds. */
function packed(message: ChainMessage, sender: string): Any | undefined {
  if ("bank" in message && "send" in message.bank) {
    const { to_address, amount } = message.bank.send;
    const value = MsgSend.fromPartial({ fromAddress: sender, toAddress: to_address, amount });
    return { typeUrl: MsgSend.typeUrl, value: MsgSend.encode(value).finish() };
  }
  if (!("wasm" in message)) return undefined;
  if ("execute" in message.wasm) {
    const { contract_addr: contract, msg, funds } = message.wasm.execute;
    const value = MsgExecuteContract.fromPartial({ sender, contract, msg: fromBase64(msg), funds });
    return { typeUrl: MsgExecuteContract.typeUrl, value: MsgExecuteContract.encode(value).finish() };
  }
  if ("migrate" in message.wasm) {
    const { contract_addr: contract, msg, new_code_id } = message.wasm.migrate;
    const codeId = BigInt(new_code_id);
    const value = MsgMigrateContract.fromPartial({ sender, contract, codeId, msg: fromBase64(msg) });
    return { typeUrl: MsgMigrateContract.typeUrl, value: MsgMigrateContract.encode(value).finish() };
  }
  if ("update_admin" in message.wasm) {
    const { contract_addr: contract, admin: newAdmin } = message.wasm.update_admin;
    const value = MsgUpdateAdmin.fromPartial({ sender, contract, newAdmin });
    return { typeUrl: MsgUpdateAdmin.typeUrl, value: MsgUpdateAdmin.encode(value).finish() };
  }
  return undefined;
}

/** Simulates the messages in order on the newest state. */
export async function dryRun(live: Live, dao: string, messages: ChainMessage[]): Promise<DryRun> {
  const all = messages.map((message) => packed(message, dao));
  if (all.includes(undefined))
    return { succeeds: undefined, text: "a message of this kind cannot be simulated" };
  // On a test chain, transactions can be sent in the name of a contract, which count like those of any account.
  const { sequence } = await live.query(accountOf(dao));
  const after = `after block ${live.block?.height}`;
  try {
    const { gas } = await simulate(live.rpc, all as Any[], sequence);
    const says = messages.length === 1 ? "the message succeeds" : `all ${messages.length} messages succeed`;
    return { succeeds: true, text: `${after} ${says}, with gas ${gas}` };
  } catch (error) {
    if (error instanceof NodeError) return { succeeds: false, text: `${after} it fails: ${error.message}` };
    throw error;
  }
}
