// Mints and sells USDM from another chain. The quote comes from this chain, and the transfer is signed on that one.

import type { Route } from "mars-sdk";
import {
  type Asset,
  type Channel,
  type ConnectedChain,
  gatewayOrder,
  mapQuery,
  minOut,
  Network,
  TRANSFER_PORT,
} from "mars-sdk";
import { t } from "../i18n";
import type { Exchange, Input, Outcome, Preview } from "./exchange";
import { mint } from "./mint";
import { outcomeOf, requestOf, throughPools } from "./trade";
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
  { way, owner, receiver }: Order,
): Exchange {
  const usdm = network.asset("USDM");

  const abroad = (asset: Asset): Asset =>
    original(other, channel, asset) ?? voucherOf(asset, turned(channel));
  const atHome = ({ key }: Asset): Asset => assets.find((each) => abroad(each).key === key) ?? usdm;
  const local = (typed: Input): Input => ({ ...typed, pay: atHome(typed.pay), get: atHome(typed.get) });
  const ordered = (typed: Input, outcome: Outcome, route?: Route): Preview => {
    const coin = { denom: typed.pay.key.replace("native:", ""), amount: typed.amount.toString() };
    const amount = outcome.gets[0]?.amount ?? 0n;
    const order = {
      owner,
      minOut: minOut(amount, typed.tolerance),
      ...(route && { route }),
      ...(receiver !== undefined && { forward: { receiver, timeout: RELAY_TIME } }),
    };
    return {
      outcome: {
        ...outcome,
        pays: [{ asset: typed.pay, amount: typed.amount }],
        gets: [{ asset: typed.get, amount }],
        // The form would ask the other chain for the sources.
        facts: [
          ...outcome.facts.map(({ source, ...fact }) => fact),
          { name: t("Goes to"), value: receiver ?? owner },
          { name: t("Arrives"), value: t("Usually within a minute") },
        ],
        calls(signedBy) {
          const deadline = signedBy + RELAY_TIME;
          return [
            { ...channel.there, coin, timeout: deadline, ...gatewayOrder(network, { ...order, deadline }) },
          ];
        },
      },
    };
  };
  const common = { atPar: true, getsElsewhere: receiver === undefined };
  if (way === "mint") {
    return {
      ...common,
      verb: t("Mint"),
      capped: () => true,
      pays: assets.map(abroad),
      gets: [abroad(usdm)],
      previews: (typed) =>
        mint(network, assets)
          .previews(local(typed))
          .map((query) =>
            mapQuery(query, (preview) => (preview.outcome ? ordered(typed, preview.outcome) : preview)),
          ),
    };
  }
  return {
    ...common,
    verb: t("Swap"),
    pays: [abroad(usdm)],
    gets: assets.map(abroad),
    previews: () => [],
    trade: {
      request: (typed) => requestOf(local(typed)),
      read(quotes, typed) {
        const { quote, refusal } = throughPools(quotes, typed);
        return [quote ? ordered(typed, outcomeOf(network, quote, "pay"), quote.route) : { refusal }];
      },
    },
  };
}
