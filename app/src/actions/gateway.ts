// Trades that start or end on another chain. This chain quotes them, and the chain that pays signs them.

import {
  type Asset,
  type AssetAmount,
  type CoinTransfer,
  type GatewayAction,
  type GatewayComparison,
  type GatewayQuote,
  gatewayCall,
  gatewayOrder,
  type Message,
  type Network,
  quoteGateway,
  type TradeQuote,
  type Way,
} from "mars-sdk";
import { chainName } from "../chain/name";
import { listOf, t } from "../i18n";
import { UserError } from "../i18n/user-error";
import { type Foreign, isForeign, labelOf, localOf } from "../money/located";
import { RELAY_TIME } from "./channels";
import type { Fact, Outcome, Trading } from "./exchange";
import { formatAmount, formatBalance } from "./preview";
import { joinWarnings } from "./price-limits";
import { exactIfFixed, outcomeOf, previewsOf, requestOf } from "./trade";

/** The wallet's own word for its addresses: on this chain, and on the chain of the asset to get. */
export type Addresses = { owner: string; receiver: string };

/** At least one of the assets is foreign. Without `addresses`, there is a quote but nothing to sign. */
export type Crossing = { pay: Asset; get: Asset; addresses: Addresses | undefined; way?: Way | undefined };

/** A better price here is mentioned if it is better by one part in this many. */
const NOTABLE = 1_000n;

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
      exact: true,
      label: t("Send {amount}", { amount: formatAmount(paid) }),
      calls: (signedBy) =>
        addresses
          ? [{ ...departure(paid, foreign, signedBy + RELAY_TIME), receiver: addresses.receiver }]
          : [],
    };
    return [{ outcome }];
  },
});

function throughGateway(
  network: Network,
  { pay, get, addresses, way }: Crossing,
): Quoting<GatewayComparison> {
  const [sold, bought] = [localOf(pay), localOf(get)];
  const buys = bought.symbol === "USDM" && "native" in sold.id;
  const sells = sold.symbol === "USDM" && bought.symbol !== "USDM" && denomOf(bought) !== undefined;
  const twoSteps = t(
    "This takes two steps. First get {between} on {chain}, and then trade that for {wanted}.",
    {
      between: (isForeign(pay) ? sold : bought).symbol,
      chain: chainName(network),
      wanted: labelOf(get),
    },
  );

  const outcome = (
    quote: GatewayQuote,
    direct: TradeQuote | undefined,
    warning: Outcome["warning"],
  ): Outcome => {
    const { facts, ...rest } = outcomeOf(network, { ...quote, calls: [] }, "pay");
    const paid = { asset: pay, amount: quote.pays.amount };
    const order = (action: GatewayAction): Outcome["calls"] =>
      addresses
        ? orderCalls(network, paid, action, addresses.owner, { asset: get, receiver: addresses.receiver })
        : () => [];
    const quoted: Outcome = {
      ...rest,
      pays: [paid],
      gets: quote.gets.map(({ amount }) => ({ asset: get, amount })),
      // The form would ask the other chain for the sources.
      facts: [...facts.map(({ source, ...fact }) => fact), ...deliveryFacts(addresses)],
      order: quote.way,
      warning: joinWarnings(warning, betterHere(network, quote, direct)),
      calls: order(quote.action),
    };
    return exactIfFixed(quoted, quote, (min_out) => order({ mint: { min_out } }));
  };

  return {
    async quote(chain, _, request) {
      if (!buys && !sells) throw new UserError(twoSteps);
      // The form asks for consent to a poor price, so it needs every quote.
      const found = await quoteGateway(chain, network, { ...request, maxLoss: 10_000n });
      if (!found.best && found.direct) throw new UserError(twoSteps);
      return found;
    },
    read: (ways) => previewsOf(ways, way, (quote, warning) => outcome(quote, ways.direct, warning)),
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
      gets: listOf(direct.gets.map(formatBalance)),
      pays: formatAmount(direct.pays),
    },
  );
  return { text, severe: false };
}
