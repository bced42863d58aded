import type { NetworkFile } from "./network.js";

const ETHEREUM_COIN_TYPE = 60;
export const COSMOS_EVM_KEY = "/cosmos.evm.crypto.v1.ethsecp256k1.PubKey";

/**
 * The protobuf type of a chain's public keys if they are Ethereum-style, as on Injective. Such a chain hashes a key
 * differently, so its addresses cannot be converted to those of another chain by changing the prefix.
 * Only Injective is supported. For another chain, the type is a guess from `extra_codecs`.
 */
export function ethereumKeyType(file: NetworkFile): string | undefined {
  const { chain_id, slip44, key_algos = [], extra_codecs = [] } = file;
  const ethereum = key_algos.some((algo) => /^eth_?secp256k1$/.test(algo));
  // If the file lists both kinds or neither, wallets go by the coin type.
  if (ethereum === key_algos.includes("secp256k1") ? slip44 !== ETHEREUM_COIN_TYPE : !ethereum)
    return undefined;
  if (extra_codecs.includes("injective") || chain_id.startsWith("injective-"))
    return "/injective.crypto.v1beta1.ethsecp256k1.PubKey";
  if (extra_codecs.includes("ethermint")) return "/ethermint.crypto.v1.ethsecp256k1.PubKey";
  return COSMOS_EVM_KEY;
}
