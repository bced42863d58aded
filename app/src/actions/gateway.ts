// Mints and sells USDM from another chain. The quote comes from this chain, and the transfer is signed on that one.

import {
  type Asset,
  type Channel,
  type ConnectedChain,
  gatewayOrder,
  mapQuery,
  minOut,
  Network,
  routes,
  TRANSFER_PORT,
} from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";

import { t } from "../i18n";
import type { Exchange, Outcome } from "./exchange";
import { mint } from "./mint";
import { swap } from "./swap";
import { RELAY_TIME, turned, voucherOf } from "./transfer";

/** A way to the gateway from another chain, with the accepted assets that come from there. */
export type Entrance = { other: Network; channel: Channel; assets: Asset[] };

/** A channel counts only if an accepted asset came over it, which the hash in that asset's denom proves. */
export function entrances(network: Network, chains: ConnectedChain[], accepted: Asset[]): Entrance[] {
  return (network.file.mars.chains ?? []).flatMap((file) => {
    const other = new Network(file);
    const channels = chains.find(({ chainId }) => chainId === file.chain_id)?.channels ?? [];
    const all = channels
      .filter(({ here, there }) => here.port === TRANSFER_PORT && there.port === TRANSFER_PORT)
      .map((channel) => ({
        other,
        channel,
        assets: accepted.filter((asset) => original(other, channel, asset)),
      }));
    return all.find(({ assets }) => assets.length > 0) ?? [];
  });
}

const original = (other: Network, channel: Channel, asset: Asset) =>
  other.assets.find((each) => "native" in each.id && voucherOf(each, channel).key === asset.key);

export type Order = {
  way: "mint" | "sell";
  /** The account on the gateway's chain. */
  owner: string;
  /** The account on the other chain, if the result is to go there. */
  receiver: string | undefined;
};

/** The mint or the swap of this chain, in the assets of the other one. */
export function throughGateway(
  network: Network,
  { other, channel, assets }: Entrance,
  pools: PoolResponse[],
  { way, owner, receiver }: Order,
): Exchange {
  const usdm = network.asset("USDM");
  const local = way === "mint" ? mint(network, assets) : swap(network, pools, [usdm], assets);
  const abroad = (asset: Asset): Asset =>
    original(other, channel, asset) ?? voucherOf(asset, turned(channel));
  const atHome = ({ key }: Asset): Asset => assets.find((each) => abroad(each).key === key) ?? usdm;
  return {
    ...local,
    exactOut: false,
    pays: local.pays.map(abroad),
    gets: local.gets.map(abroad),
    getsElsewhere: receiver === undefined,
    previews(typed) {
      const input = { ...typed, pay: atHome(typed.pay), get: atHome(typed.get) };
      const coin = { denom: typed.pay.key.replace("native:", ""), amount: typed.amount.toString() };
      // A swap has one preview for each route, in the same order.
      const all = way === "sell" ? routes(pools, input.pay, input.get) : [];
      const ordered = (outcome: Outcome, at: number): Outcome => {
        const amount = outcome.gets[0]?.amount ?? 0n;
        const order = {
          owner,
          minOut: minOut(amount, typed.tolerance),
          ...(all[at] && { route: all[at] }),
          ...(receiver !== undefined && { forward: { receiver, timeout: RELAY_TIME } }),
        };
        return {
          ...outcome,
          pays: [{ asset: typed.pay, amount: typed.amount }],
          gets: [{ asset: typed.get, amount }],
          // The form would ask the other chain for the sources.
          facts: [
            ...outcome.facts.map(({ source, ...fact }) => fact),
            { name: t("Arrives"), value: t("Usually within a minute") },
          ],
          calls(signedBy) {
            const deadline = signedBy + RELAY_TIME;
            return [
              { ...channel.there, coin, timeout: deadline, ...gatewayOrder(network, { ...order, deadline }) },
            ];
          },
        };
      };
      return local
        .previews(input)
        .map((query, at) =>
          mapQuery(query, (preview) =>
            preview.outcome ? { outcome: ordered(preview.outcome, at) } : preview,
          ),
        );
    },
  };
}
