import { stringToPath } from "@cosmjs/crypto";
import {
  DirectEthSecp256k1HdWallet,
  DirectSecp256k1HdWallet,
  type OfflineDirectSigner,
} from "@cosmjs/proto-signing";
import { ethereumKeyType, type NetworkFile } from "mars-sdk";

/** The account that Keplr and marsd derive from a recovery phrase on this chain. */
export function signerOf(phrase: string, chain: NetworkFile, index = 0): Promise<OfflineDirectSigner> {
  const keys = ethereumKeyType(chain) ? DirectEthSecp256k1HdWallet : DirectSecp256k1HdWallet;
  return keys.fromMnemonic(phrase, {
    prefix: chain.bech32_prefix,
    hdPaths: [stringToPath(`m/44'/${chain.slip44}'/0'/0/${index}`)],
  });
}
