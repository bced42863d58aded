import type { OfflineSigner } from "@cosmjs/proto-signing";

import type { NetworkFile } from "../chain/network";

/** The part of Keplr's interface that the app uses. Cosmostation and the test accounts offer the same. */
export type Keplr = {
  experimentalSuggestChain(info: object): Promise<void>;
  enable(chainId: string): Promise<void>;
  getKey(chainId: string): Promise<{ name: string; bech32Address: string; isNanoLedger?: boolean }>;
  getOfflineSignerAuto(chainId: string): Promise<OfflineSigner>;
  suggestToken?(chainId: string, contract: string): Promise<void>;
};

declare global {
  interface Window {
    keplr?: Keplr;
    cosmostation?: { providers?: { keplr?: Keplr } };
  }
}

export type WalletName = "Keplr" | "Cosmostation" | "Test account";

/** How to find each wallet, and its event for a change of account. */
export const EXTENSIONS: { name: WalletName; find: () => Keplr | undefined; changed: string }[] = [
  { name: "Keplr", find: () => window.keplr, changed: "keplr_keystorechange" },
  {
    name: "Cosmostation",
    find: () => window.cosmostation?.providers?.keplr,
    changed: "cosmostation_keystorechange",
  },
];

/** The description of a chain that a wallet does not know yet. */
export function chainInfo(network: NetworkFile): object {
  const prefix = network.bech32_prefix;
  const currencies = network.assets
    .filter((asset) => asset.address === undefined)
    .map((asset) => ({
      coinDenom: asset.symbol,
      coinMinimalDenom: asset.base,
      coinDecimals: Math.max(...asset.denom_units.map((unit) => unit.exponent)),
    }));
  const fees = network.fees.fee_tokens.flatMap((fee) => {
    const currency = currencies.find((each) => each.coinMinimalDenom === fee.denom);
    const average = fee.average_gas_price ?? fee.fixed_min_gas_price ?? 0;
    const steps = { low: fee.low_gas_price ?? average, average, high: fee.high_gas_price ?? average };
    return currency === undefined ? [] : [{ ...currency, gasPriceStep: steps }];
  });
  return {
    chainId: network.chain_id,
    chainName: network.chain_name,
    rpc: network.apis.rpc[0]?.address,
    rest: network.apis.rest[0]?.address,
    bip44: { coinType: network.slip44 },
    bech32Config: {
      bech32PrefixAccAddr: prefix,
      bech32PrefixAccPub: `${prefix}pub`,
      bech32PrefixValAddr: `${prefix}valoper`,
      bech32PrefixValPub: `${prefix}valoperpub`,
      bech32PrefixConsAddr: `${prefix}valcons`,
      bech32PrefixConsPub: `${prefix}valconspub`,
    },
    currencies,
    feeCurrencies: fees,
    stakeCurrency: fees[0],
    features: ["cosmwasm"],
  };
}
