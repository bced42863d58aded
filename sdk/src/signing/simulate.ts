// The chain simulates transactions of any account, without its key.

import type { Account, Coin } from "@cosmjs/stargate";
import { QueryAccountResponse } from "cosmjs-types/cosmos/auth/v1beta1/query";
import { SignMode } from "cosmjs-types/cosmos/tx/signing/v1beta1/signing";
import { SimulateRequest, SimulateResponse } from "cosmjs-types/cosmos/tx/v1beta1/service";
import { Tx } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import type { Any } from "cosmjs-types/google/protobuf/any";

import { runQuery } from "../node.js";
import type { Query } from "../query.js";
import { NodeError, type Rpc } from "../rpc.js";
import type { Event } from "../transaction.js";
import { encodeFields, toHex } from "../wire.js";
import { readAccount } from "./ethereum.js";

/** The number and sequence of an account. */
export const accountOf = (address: string): Query<Account> => ({
  key: `account ${address}`,
  path: "/cosmos.auth.v1beta1.Query/Account",
  data: encodeFields(address),
  read(bytes) {
    const { account } = QueryAccountResponse.decode(bytes);
    if (account === undefined) throw new NodeError(`account ${address} not found`);
    return readAccount(account);
  },
  shownAs: { message: { auth: { account: { address } } } },
});

/** Runs messages on the newest state, by default without a fee. Fails with the chain's error as a `NodeError`. */
export async function simulate(
  rpc: Rpc,
  messages: Any[],
  sequence: number,
  memo = "",
  fee: Coin[] = [],
  granter = "",
): Promise<{ gas: number; events: Event[] }> {
  const signer = { modeInfo: { single: { mode: SignMode.SIGN_MODE_DIRECT } }, sequence: BigInt(sequence) };
  const tx = Tx.fromPartial({
    body: { messages, memo },
    authInfo: { signerInfos: [signer], fee: { amount: fee, granter } },
    signatures: [new Uint8Array()],
  });
  const data = toHex(SimulateRequest.encode({ txBytes: Tx.encode(tx).finish() }).finish());
  const { value } = await runQuery(rpc, {
    key: data,
    path: "/cosmos.tx.v1beta1.Service/Simulate",
    data,
    read: (bytes) => SimulateResponse.decode(bytes),
    shownAs: { message: "simulate" },
  }).catch((error: Error) => {
    if (error.message.startsWith("unknown query path"))
      error.message +=
        ". To simulate transactions, the node needs grpc.enable or api.enable in its app.toml.";
    throw error;
  });
  return { gas: Number(value.gasInfo?.gasUsed ?? 0), events: value.result?.events ?? [] };
}
