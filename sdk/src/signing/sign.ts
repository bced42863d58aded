import { SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { type EncodeObject, isOfflineDirectSigner, type OfflineSigner } from "@cosmjs/proto-signing";
import type { Account } from "@cosmjs/stargate";
import { AuthInfo, TxBody, TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";

import type { Network } from "../network.js";
import { toBase64 } from "../wire.js";
import { signerOn } from "./ethereum.js";
import { hashOf, type Pending } from "./follow.js";
import type { Fee } from "./plan.js";

type Unsigned = {
  account: Account;
  messages: EncodeObject[];
  memo: string;
  gas: number;
  fee: Fee;
  /** The last block that can include the transaction; 0 if it never expires. */
  timeoutHeight: bigint;
};

/** Asks for a signature. The result describes the signed bytes, because a wallet may change what it was given. */
export async function sign(
  network: Network,
  signer: OfflineSigner,
  { account, messages, memo, gas, fee, timeoutHeight }: Unsigned,
): Promise<Pick<Pending, "hash" | "tx" | "sequence">> {
  const wallet = signerOn(network, signer);
  let signedTimeout = timeoutHeight;
  const client = await SigningCosmWasmClient.offline(
    isOfflineDirectSigner(wallet)
      ? wallet
      : {
          getAccounts: () => wallet.getAccounts(),
          async signAmino(address, document) {
            const response = await wallet.signAmino(address, document);
            signedTimeout = BigInt(response.signed.timeout_height ?? 0);
            return response;
          },
        },
  );
  const amount = fee.amount === 0n ? [] : [{ denom: fee.denom, amount: fee.amount.toString() }];
  const data = { ...account, chainId: network.file.chain_id };
  const offer = { gas: gas.toString(), amount };
  const signed = await client.sign(account.address, messages, offer, memo, data, timeoutHeight || undefined);
  // CosmJS overlooks that an Amino wallet may drop or move the timeout, and the signature would not match.
  if (signedTimeout !== timeoutHeight) {
    signed.bodyBytes = TxBody.encode({
      ...TxBody.decode(signed.bodyBytes),
      timeoutHeight: signedTimeout,
    }).finish();
  }
  const tx = toBase64(TxRaw.encode(signed).finish());
  return {
    hash: hashOf(tx),
    tx,
    sequence: Number(AuthInfo.decode(signed.authInfoBytes).signerInfos[0]?.sequence),
  };
}
