// Adapts CosmJS to chains with Ethereum-style keys, which each have their own protobuf types for accounts and keys.

import { isOfflineDirectSigner, type OfflineDirectSigner, type OfflineSigner } from "@cosmjs/proto-signing";
import { type Account, accountFromAny } from "@cosmjs/stargate";
import { BaseAccount } from "cosmjs-types/cosmos/auth/v1beta1/auth";
import { AuthInfo } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import type { Any } from "cosmjs-types/google/protobuf/any";

import { COSMOS_EVM_KEY, ethereumKeyType } from "../keys.js";
import type { Network } from "../network.js";
import { decodeFields } from "../wire.js";
import { NotSent } from "./errors.js";

/** Like `accountFromAny`, but also reads an `EthAccount`, whose first field is a base account. */
export function readAccount(account: Any): Account {
  const wrapped = account.typeUrl.endsWith(".EthAccount")
    ? decodeFields(account.value).get(1)?.[0]
    : undefined;
  if (wrapped === undefined && account.typeUrl !== BaseAccount.typeUrl) return accountFromAny(account);
  const base = BaseAccount.decode(wrapped ?? account.value);
  // These keys all have the same encoding, but CosmJS knows only one of their names.
  if (base.pubKey?.typeUrl.endsWith(".ethsecp256k1.PubKey")) base.pubKey.typeUrl = COSMOS_EVM_KEY;
  return accountFromAny({ typeUrl: BaseAccount.typeUrl, value: BaseAccount.encode(base).finish() });
}

/** Makes a signer name the chain's type of key. The signer cannot tell: Keplr's reports `secp256k1` everywhere. */
export function signerOn({ file }: Network, signer: OfflineSigner): OfflineSigner {
  const typeUrl = ethereumKeyType(file);
  if (typeUrl === undefined) return signer;
  if (!isOfflineDirectSigner(signer)) {
    throw new NotSent(
      "rejected",
      `A Ledger or another amino signer cannot sign on ${file.chain_id}: EIP-712 is not supported.`,
    );
  }
  return {
    getAccounts: () => signer.getAccounts(),
    signDirect(address, document) {
      const info = AuthInfo.decode(document.authInfoBytes);
      for (const { publicKey } of info.signerInfos) if (publicKey) publicKey.typeUrl = typeUrl;
      return signer.signDirect(address, { ...document, authInfoBytes: AuthInfo.encode(info).finish() });
    },
  } satisfies OfflineDirectSigner;
}
