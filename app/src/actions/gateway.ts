// Trades that start or end on another chain. This chain quotes them, and the chain that pays signs them.

import {
  type Asset,
  type AssetAmount,
  type CoinTransfer,
  type GatewayAction,
  type GatewayComparison,
  type GatewayQuote,
  gatewayCall,
  gatewayFeatures,
  gatewayOrder,
  lossLimit,
  lossOf,
  type Message,
  type Network,
  quoteGateway,
  type TradeQuote,
} from "mars-sdk";
import { chainName } from "../chain/name";
import { listOf, t } from "../i18n";
import { type Foreign, isForeign, labelOf, localOf } from "../money/located";
import { RELAY_TIME } from "./channels";
import type { Fact, Outcome, Trading } from "./exchange";
import { formatAmount, formatRounded } from "./preview";
import { joinWarnings } from "./price-limits";
import { outcomeOf, requestOf } from "./trade";

/** The wallet's own word for its addresses: on this chain, and on the chain of the asset to get. */
export type Addresses = { owner: string; receiver: string };

/** At least one of the assets is foreign. Without `addresses`, there is a quote but nothing to sign. */
export type Crossing = { pay: Asset; get: Asset; addresses: Addresses | undefined };

/** A better price here is mentioned if it is better by one part in this many. */
const NOTABLE = 1_000n;

/** An exit that forfeits assets must be confirmed if it loses more basis points than this. */
const MAX_FORFEIT = 50n;

const denomOf = ({ id, coin }: Asset): string | undefined => ("native" in id ? id.native : coin);

/** The messages of an order, for the chain that has `paid`. A foreign `to.asset` is forwarded. */
export const orderCalls =
  (
    network: Network,
    paid: AssetAmount,
    action: GatewayAction,
    owner: string,
    to?: { asset: Asset; receiver: string },
  ) =>
  (signedBy: number): Message[] => {
    const forward = isForeign(to?.asset) && {
      forward: { receiver: to.receiver, channel: to.asset.channel.here.channel, timeout: RELAY_TIME },
    };
    const deadline = signedBy + RELAY_TIME;
    const order = { action, owner, deadline, ...forward };
    if (!isForeign(paid.asset)) return [gatewayCall(network, paid, order)];
    return [{ ...departure(paid, paid.asset, deadline), ...gatewayOrder(network, order) }];
  };

/** A transfer over the channel of `foreign`, in either direction. */
const departure = (
  { asset, amount }: AssetAmount,
  { channel }: Foreign,
  timeout: number,
): Omit<CoinTransfer, "receiver"> => ({
  ...(isForeign(asset) ? channel.there : channel.here),
  coin: { denom: denomOf(asset) ?? "", amount: `${amount}` },
  timeout,
});

const deliveryFacts = (addresses: Addresses | undefined): Fact[] => [
  ...(addresses ? [{ name: t("Goes to"), value: addresses.receiver }] : []),
  { name: t("Arrives"), value: t("Usually within a minute") },
];

/** Quotes one pair of assets: a plain transfer if only their chain differs, and otherwise an order for the gateway. */
export function acrossChains(network: Network, crossing: Crossing): Trading<unknown> {
  const { pay, get } = crossing;
  const [foreign, second] = [pay, get].filter(isForeign);
  const moves = foreign && !second && localOf(pay).key === localOf(get).key;
  return {
    name: `${pay.key} for ${get.key}`,
    request: (typed) =>
      typed.pay.key === pay.key && typed.get.key === get.key
        ? requestOf({ ...typed, pay: localOf(pay), get: localOf(get) })
        : undefined,
    ...(moves ? plainTransfer(crossing, foreign) : throughGateway(network, crossing)),
  };
}

type Quoting<Q> = Pick<Trading<Q>, "quote" | "read">;

const plainTransfer = ({ pay, get, addresses }: Crossing, foreign: Foreign): Quoting<bigint> => ({
  quote: async (_chain, _network, { amount }) => amount,
  read(amount) {
    const paid = { asset: pay, amount };
    const outcome: Outcome = {
      pays: [paid],
      gets: [{ asset: get, amount }],
      facts: deliveryFacts(addresses),
      valued: true,
      label: t("Send {amount}", { amount: formatRounded(paid) }),
      calls: (signedBy) =>
        addresses
          ? [{ ...departure(paid, foreign, signedBy + RELAY_TIME), receiver: addresses.receiver }]
          : [],
    };
    return [{ outcome }];
  },
});

function throughGateway(network: Network, { pay, get, addresses }: Crossing): Quoting<GatewayComparison> {
  const [sold, bought] = [localOf(pay), localOf(get)];
  const mints = bought.symbol === "USDM" && "native" in sold.id;
  const sells = sold.symbol === "USDM" && bought.symbol !== "USDM" && denomOf(bought) !== undefined;
  const twoSteps = () =>
    new Error(
      t("This takes two steps. First get {between} on {chain}, and then trade that for {wanted}.", {
        between: (isForeign(pay) ? sold : bought).symbol,
        chain: chainName(network),
        wanted: labelOf(get),
      }),
    );

  const outcome = (quote: GatewayQuote, direct: TradeQuote | undefined, limit: bigint): Outcome => {
    const { facts, warning, ...rest } = outcomeOf(network, { ...quote, calls: [] }, "pay", limit);
    const paid = { asset: pay, amount: quote.pays.amount };
    return {
      ...rest,
      pays: [paid],
      gets: quote.gets.map(({ amount }) => ({ asset: get, amount })),
      // The form would ask the other chain for the sources.
      facts: [...facts.map(({ source, ...fact }) => fact), ...deliveryFacts(addresses)],
      warning: [forfeitWarning(quote), warning, betterHere(network, quote, direct)].reduce(joinWarnings),
      calls: addresses
        ? orderCalls(network, paid, quote.action, addresses.owner, {
            asset: get,
            receiver: addresses.receiver,
          })
        : () => [],
    };
  };

  return {
    async quote(chain, _, request) {
      if (!mints && !sells) throw twoSteps();
      // A gateway before 0.18.0 takes orders only from other chains.
      if (!isForeign(pay) && !(await gatewayFeatures(chain, network)).exit) throw twoSteps();
      const found = await quoteGateway(chain, network, request);
      if (!found.best && found.direct && !mints) throw twoSteps();
      return found;
    },
    read: ({ best, quotes, unavailable, direct }) => [
      ...quotes.map((quote) => ({
        way: quote.way,
        best: quote.way === best?.way,
        outcome: outcome(quote, direct, lossLimit({ quotes, unavailable }, quote)),
      })),
      ...unavailable,
    ],
  };
}

function forfeitWarning(quote: GatewayQuote): Outcome["warning"] {
  if (quote.forfeits.length === 0) return undefined;
  const amount = listOf(quote.forfeits.map(formatAmount));
  const forfeit = lossOf(quote);
  return {
    text: t("This exit pays only one asset, so you forfeit {amount}.", { amount }),
    severe: forfeit > MAX_FORFEIT,
    losses: { forfeit },
  };
}

function betterHere(
  network: Network,
  quote: GatewayQuote,
  direct: TradeQuote | undefined,
): Outcome["warning"] {
  if (direct === undefined) return undefined;
  // Each value times the other's cost, to compare the two rates.
  const own = (quote.getsValue ?? 0n) * direct.pays.amount;
  const other = (direct.getsValue ?? 0n) * quote.pays.amount;
  if (other - own < own / NOTABLE) return undefined;
  const text = t(
    "{way, select, exit {An exit} other {A trade}} on {chain} pays more: {gets} for {pays}. It takes a separate transfer.",
    {
      way: direct.way,
      chain: chainName(network),
      gets: listOf(direct.gets.map(formatRounded)),
      pays: formatRounded(direct.pays),
    },
  );
  return { text, severe: false };
}
