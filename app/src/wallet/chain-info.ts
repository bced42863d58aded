import { ethereumKeyType, type Network } from "mars-sdk";
import { chainName } from "../chain/name";
import { t } from "../i18n";
import { UserError } from "../i18n/user-error";

/** Keplr refuses a chain with a longer name. */
const MAX_NAME = 36;
/** It also refuses one with a malformed URL for a logo. */
const PLAIN_URL = /^https:\/\/[\w.-]+(:\d+)?\/([\w./~@+=?&-]|%[\da-f]{2})+$/i;

/** The logo that the network file lists, or else the app's own with that name. */
function logo(listed: string | undefined, own: string | undefined): string | undefined {
  if (listed !== undefined && PLAIN_URL.test(listed)) return listed;
  const origin = globalThis.location?.origin;
  return own && origin && `${origin}/logos/${own}.png`;
}

/** The description of a chain that a wallet does not know yet. Throws if Keplr would refuse it. */
export function chainInfo(network: Network) {
  const { chain_id, bech32_prefix: prefix, apis, slip44, staking, network_type, mars } = network.file;
  const [rpc, rest] = [apis.rpc, apis.rest].map(
    (all) => all?.find(({ address }) => !address.includes("?"))?.address,
  );
  if (rpc === undefined || rest === undefined) {
    throw new UserError(
      t("Wallets need an RPC and a REST address without a query string in the network file."),
    );
  }
  if (/.-\d+-\d+$/.test(chain_id)) {
    throw new UserError(
      t("Wallets reject a chain ID that ends in two numbers, like {id}.", { id: chain_id }),
    );
  }
  const isTestnet = network_type !== undefined && network_type !== "mainnet";
  const currency = (denom: string) => {
    const { id, symbol, decimals } = network.assetOfCoin(denom);
    const listed = network.file.assets.find(({ base, address }) =>
      "cw20" in id ? address === id.cw20 : base === denom,
    );
    const token = ["usdm", "xms"].find((name) => mars?.coins?.[name] === denom);
    const coinImageUrl = logo(listed?.logo_URIs?.png, token);
    // Wallets would show a real price for a coin without value.
    const coinGeckoId = isTestnet ? undefined : listed?.coingecko_id;
    return {
      coinDenom: symbol,
      coinMinimalDenom: denom,
      coinDecimals: decimals,
      ...(coinImageUrl && { coinImageUrl }),
      ...(coinGeckoId && { coinGeckoId }),
    };
  };
  const denoms = network.assets.flatMap(({ id, coin }) => ("native" in id ? id.native : (coin ?? [])));
  const stake = (staking?.staking_tokens ?? network.file.fees.fee_tokens)[0]?.denom;
  // A chain that only hosts the contracts is not ours to give a logo.
  const isMarsChain = stake !== undefined && stake === mars?.coins?.xms;
  const chainSymbolImageUrl = logo(network.file.logo_URIs?.png, isMarsChain ? "chain" : undefined);
  const name = chainName(network);
  return {
    chainId: chain_id,
    // The end of a name may say that it is a testnet.
    chainName:
      name.length > MAX_NAME ? `${name.slice(0, MAX_NAME / 2 - 1)}…${name.slice(-MAX_NAME / 2)}` : name,
    ...(chainSymbolImageUrl && { chainSymbolImageUrl }),
    ...(isTestnet && { isTestnet }),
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
