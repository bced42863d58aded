// Simulates messages sent by the MarsDAO. The chain simulates for any sender, without a signature.

import { BaseAccount } from "cosmjs-types/cosmos/auth/v1beta1/auth";
import { QueryAccountResponse } from "cosmjs-types/cosmos/auth/v1beta1/query";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { SignMode } from "cosmjs-types/cosmos/tx/signing/v1beta1/signing";
import { SimulateRequest, SimulateResponse } from "cosmjs-types/cosmos/tx/v1beta1/service";
import { AuthInfo, TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgExecuteContract, MsgMigrateContract, MsgUpdateAdmin } from "cosmjs-types/cosmwasm/wasm/v1/tx";
import type { Any } from "cosmjs-types/google/protobuf/any";

import type { Live } from "../chain/live";
import type { Query } from "../chain/query";
import { encodeFields, fromBase64, toHex } from "../chain/wire";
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

/** On a test chain, transactions can be sent in the name of a contract, which count like those of any account. */
const sequenceOf = (address: string): Query<bigint> => ({
  key: `sequence of ${address}`,
  path: "/cosmos.auth.v1beta1.Query/Account",
  data: encodeFields(address),
  read: (bytes) => {
    const { account } = QueryAccountResponse.decode(bytes);
    return account?.typeUrl === BaseAccount.typeUrl ? BaseAccount.decode(account.value).sequence : 0n;
  },
  shownAs: { message: { auth: { account: { address } } } },
});

/** Simulates the messages in order on the newest state. */
export async function dryRun(live: Live, dao: string, messages: ChainMessage[]): Promise<DryRun> {
  const all = messages.map((message) => packed(message, dao));
  if (all.includes(undefined))
    return { succeeds: undefined, text: "a message of this kind cannot be simulated" };
  const body = TxBody.fromPartial({ messages: all as Any[] });
  const signer = {
    modeInfo: { single: { mode: SignMode.SIGN_MODE_DIRECT } },
    sequence: await live.query(sequenceOf(dao)),
  };
  const unsigned = TxRaw.fromPartial({
    bodyBytes: TxBody.encode(body).finish(),
    authInfoBytes: AuthInfo.encode(AuthInfo.fromPartial({ signerInfos: [signer], fee: {} })).finish(),
    signatures: [new Uint8Array()],
  });
  const request = SimulateRequest.encode(
    SimulateRequest.fromPartial({ txBytes: TxRaw.encode(unsigned).finish() }),
  );
  const { response } = await live.rpc.call<{ response: { code?: number; log?: string; value?: string } }>(
    "abci_query",
    { path: "/cosmos.tx.v1beta1.Service/Simulate", data: toHex(request.finish()), prove: false },
  );
  const after = `after block ${live.block?.height}`;
  if (response.code) return { succeeds: false, text: `${after} it fails: ${response.log}` };
  const gas = SimulateResponse.decode(fromBase64(response.value ?? "")).gasInfo?.gasUsed;
  const says = messages.length === 1 ? "the message succeeds" : `all ${messages.length} messages succeed`;
  return { succeeds: true, text: `${after} ${says}, with gas ${gas}` };
}
