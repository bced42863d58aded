// The chains that this one is connected to, and its assets on them.

import {
  type Asset,
  assetKey,
  type Channel,
  type ConnectedChain,
  connectedChains,
  Network,
  type NetworkFile,
  originOf,
  type Querier,
  TRANSFER_PORT,
  unlessRefused,
} from "mars-sdk";
import { carriesCoins, trusted, turned, voucherOf } from "../actions/channels";
import type { Foreign, Located } from "../money/located";
import { chainName } from "./name";

export type Reach = {
  chains: ConnectedChain[];
  /** The channels over which this chain's assets came, by the assets' keys. */
  came: Map<string, string>;
  foreign: Foreign[];
  /** Also has the coins of an issuer whose client has expired. They cannot cross, but can be sent on their chain. */
  spendable: Foreign[];
};

export async function readReach(chain: Querier, network: Network): Promise<Reach> {
  const vouchers = network.assets.flatMap(({ id }) =>
    "native" in id && id.native.startsWith("ibc/") ? id.native : [],
  );
  // A chain does not know a coin before the first one has arrived.
  const origins = await Promise.all(vouchers.map((denom) => unlessRefused(originOf(chain, denom))));
  const came = new Map<string, string>();
  for (const [at, origin] of origins.entries()) {
    const [last, before] = origin?.channels ?? [];
    // Coins that came over several chains have to go back the same way.
    if (last && !before) came.set(`native:${vouchers[at]}`, last.channel);
  }
  const all = await connectedChains(chain, mayBeUsed(network, [...came.values()]));
  const foreign = foreignAssets(network, all);
  const known = [...came.values(), ...foreign.map(({ channel }) => channel.here.channel)];
  // The far ends of such channels are not reported, and only USDM's denom there depends on them.
  const channels = [...new Set(came.values())].map((channel) => ({
    here: { port: TRANSFER_PORT, channel },
    there: { port: TRANSFER_PORT, channel: "" },
  }));
  const cutOff = all.flatMap((each) => (each.active ? [] : { ...each, channels }));
  const stranded = foreignAssets(network, cutOff).filter(({ local }) => came.has(local.key));
  return { chains: trusted(network.file, all, known), came, foreign, spendable: [...foreign, ...stranded] };
}

/** Anyone can open channels, so the app asks only about those that it could come to trust. */
export function mayBeUsed(network: Network, came: string[]): (channel: Channel) => boolean {
  const { network_type, mars } = network.file;
  const listed = [...came, ...(mars.channels ?? [])];
  const remote = (mars.chains ?? []).flatMap((file) =>
    withNode(network, file.chain_id) ? new Network(file).assets : [],
  );
  return (channel) =>
    network_type === "devnet" ||
    listed.includes(channel.here.channel) ||
    channel.here.port === `wasm.${mars.contracts.bridge?.address}` ||
    remote.some((coin) => network.knownAsset(voucherOf(coin, channel).id));
}

/** The network file's entry for another chain, if it names a node. */
export const withNode = ({ file }: Network, chainId: string): NetworkFile | undefined =>
  file.mars.chains?.find(({ chain_id, apis }) => chain_id === chainId && apis?.rpc?.length > 0);

/** The network file's entry for another chain, in which the `foreign` coins have the symbols that they have here. */
export const fileOf = ({ file }: Network, foreign: Foreign[], chainId: string): NetworkFile | undefined =>
  [...foreign.map(({ chain }) => chain.file), ...(file.mars.chains ?? [])].find(
    ({ chain_id }) => chain_id === chainId,
  );

/**
 * Renames coins by their keys, since the registry may say `USDC.inj` for our USDC. Any other coin that has one of the
 * symbols goes by its denom.
 */
function withSymbols(file: NetworkFile, symbols: Map<string, string>): NetworkFile {
  const taken = new Set(symbols.values());
  const assets = file.assets.map((asset) => ({
    ...asset,
    symbol:
      symbols.get(assetKey({ native: asset.base })) ?? (taken.has(asset.symbol) ? asset.base : asset.symbol),
  }));
  return { ...file, assets };
}

/**
 * The listed coins on the chains that issue them, and USDM there. A channel counts only if such a coin comes over it,
 * which the hash in the coin's denom proves.
 */
export function foreignAssets(network: Network, chains: ConnectedChain[]): Foreign[] {
  return chains.flatMap(({ chainId, channels }) => {
    const listed = withNode(network, chainId);
    if (listed === undefined) return [];
    const issued = channels.filter(carriesCoins).flatMap((channel) =>
      new Network(listed).assets.flatMap((coin) => {
        const local = "native" in coin.id && network.knownAsset(voucherOf(coin, channel).id);
        return local ? { local, coin, channel } : [];
      }),
    );
    const file = withSymbols(listed, new Map(issued.map(({ local, coin }) => [coin.key, local.symbol])));
    const foreign = (local: Asset, { id }: Asset, channel: Channel): Foreign => ({
      id,
      key: `${local.key}@${chainId}`,
      symbol: local.symbol,
      name: local.name,
      decimals: local.decimals,
      chain: { name: chainName(network, chainId), file },
      local,
      channel,
      backing: (amount) => [{ asset: local, amount }],
    });
    const coins = issued.map(({ local, coin, channel }) => foreign(local, coin, channel));
    const usdm = network.assets.find(({ symbol, coin }) => symbol === "USDM" && coin !== undefined);
    const channel = coins[0]?.channel;
    return usdm && channel ? [...coins, foreign(usdm, voucherOf(usdm, turned(channel)), channel)] : coins;
  });
}

/** Names this chain as that of an asset, unless the asset is foreign. */
export const located = (network: Network, asset: Asset): Located => ({
  chain: { name: chainName(network), file: network.file },
  ...asset,
});
