import { SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import type { EncodeObject, OfflineSigner } from "@cosmjs/proto-signing";
import type { Account } from "@cosmjs/stargate";
import { AuthInfo, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";

import type { Network } from "../network.js";
import { toBase64 } from "../wire.js";
import { signerOn } from "./ethereum.js";
import { hashOf, type Pending } from "./follow.js";
import type { Fee } from "./plan.js";

type Unsigned = { account: Account; messages: EncodeObject[]; memo: string; gas: number; fee: Fee };

/** Asks for a signature. The result describes the signed bytes, because a wallet may change what it was given. */
export async function sign(
  network: Network,
  signer: OfflineSigner,
  { account, messages, memo, gas, fee }: Unsigned,
): Promise<Pick<Pending, "hash" | "tx" | "sequence">> {
  const client = await SigningCosmWasmClient.offline(signerOn(network, signer));
  const amount = fee.amount === 0n ? [] : [{ denom: fee.denom, amount: fee.amount.toString() }];
  const signed = await client.sign(account.address, messages, { gas: gas.toString(), amount }, memo, {
    ...account,
    chainId: network.file.chain_id,
  });
  const tx = toBase64(TxRaw.encode(signed).finish());
  return {
    hash: hashOf(tx),
    tx,
    sequence: Number(AuthInfo.decode(signed.authInfoBytes).signerInfos[0]?.sequence),
  };
}
