import { ethereumKeyType, type Network } from "mars-sdk";

import { t } from "../i18n";

/** The description of a chain that a wallet does not know yet. Throws if Keplr would refuse it. */
export function chainInfo(network: Network) {
  const { chain_id, chain_name, bech32_prefix: prefix, apis, slip44, staking } = network.file;
  const [rpc, rest] = [apis.rpc, apis.rest].map(
    (all) => all?.find(({ address }) => !address.includes("?"))?.address,
  );
  if (rpc === undefined || rest === undefined) {
    throw new Error(t("Wallets need an RPC and a REST address without a query string in the network file."));
  }
  if (/.-\d+-\d+$/.test(chain_id)) {
    throw new Error(t("Wallets reject a chain ID that ends in two numbers, like {id}.", { id: chain_id }));
  }
  const currency = (denom: string) => {
    const { symbol, decimals } = network.assetOfCoin(denom);
    return { coinDenom: symbol, coinMinimalDenom: denom, coinDecimals: decimals };
  };
  const denoms = network.assets.flatMap(({ id, coin }) => ("native" in id ? id.native : (coin ?? [])));
  const stake = (staking?.staking_tokens ?? network.file.fees.fee_tokens)[0]?.denom;
  return {
    chainId: chain_id,
    chainName: chain_name,
    rpc,
    rest,
    bip44: { coinType: slip44 },
    bech32Config: {
      bech32PrefixAccAddr: prefix,
      bech32PrefixAccPub: `${prefix}pub`,
      bech32PrefixValAddr: `${prefix}valoper`,
      bech32PrefixValPub: `${prefix}valoperpub`,
      bech32PrefixConsAddr: `${prefix}valcons`,
      bech32PrefixConsPub: `${prefix}valconspub`,
    },
    currencies: [...new Set(denoms)].map(currency),
    feeCurrencies: network.feeCoins.map(({ denom, low, average, high }) => ({
      ...currency(denom),
      gasPriceStep: { low, average, high },
    })),
    ...(stake !== undefined && { stakeCurrency: currency(stake) }),
    features: ["cosmwasm", ...(ethereumKeyType(network.file) ? ["eth-address-gen", "eth-key-sign"] : [])],
  };
}
