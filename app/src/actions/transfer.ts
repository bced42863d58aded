// Sends assets to another chain: tokens over the bridge where it lists them, coins with the transfer module.

import {
  type Asset,
  type AssetAmount,
  bankBalances,
  type Channel,
  type ConnectedChain,
  mapQuery,
  type Network,
  pay,
} from "mars-sdk";
import type { LaneResponse, PauseEntry, TransferMsg } from "mars-sdk/schema/bridge";

import { t } from "../i18n";
import { formatTime } from "../money/time";
import { carriesCoins, coinAt, RELAY_TIME, turned, voucherOf } from "./channels";
import { type Exchange, type Outcome, type Preview, preview } from "./exchange";
import type { Limit } from "./limit";
import { formatAmount } from "./preview";

/** An asset with the channel that it takes. */
export type Sendable = { asset: Asset; channel: Channel };

/** Both chains may have a USDC. The one from the other chain is then called `USDC.orbit`, after the chain id. */
const distinct = (asset: Asset, own: Asset[], chainId: string): Asset =>
  own.some(({ symbol }) => symbol === asset.symbol)
    ? { ...asset, symbol: `${asset.symbol}.${chainId.split("-")[0]}` }
    : asset;
const isVoucher = ({ id }: Asset) => "native" in id && id.native.startsWith("ibc/");

/** The channel of the bridge that carries a token. */
export const laneChannel = (network: Network, { channels }: ConnectedChain, lane: LaneResponse) =>
  channels.find(
    ({ here }) => here.port === `wasm.${network.address("bridge")}` && here.channel === lane.channel,
  );

/**
 * Everything that can be sent from here to another chain. `other` is that chain, if the network file describes it;
 * `came` has the channels over which coins of other chains came, by their keys.
 */
export function sendable(
  network: Network,
  chain: ConnectedChain,
  lanes: LaneResponse[],
  other?: Network,
  came: Map<string, string> = new Map(),
): Sendable[] {
  const tokens = lanes.flatMap((lane) => {
    const channel = laneChannel(network, chain, lane);
    return channel === undefined ? [] : [{ asset: network.assetOf({ cw20: lane.token }), channel }];
  });
  const channel = chain.channels.find(carriesCoins);
  if (channel === undefined) return tokens;
  const coins = network.assets.filter(
    (asset) => "native" in asset.id && (!isVoucher(asset) || came.get(asset.key) === channel.here.channel),
  );
  const unbridged = network.assets.filter(
    ({ coin, key }) => coin !== undefined && tokens.every(({ asset }) => asset.key !== key),
  );
  const returning = (other?.assets ?? [])
    .map((asset) => distinct(voucherOf(asset, channel), network.assets, chain.chainId))
    .filter((asset) => coins.every((coin) => coin.key !== asset.key));
  return [...tokens, ...[...unbridged, ...coins, ...returning].map((asset) => ({ asset, channel }))];
}

/** The same from the other chain to here: what went there, and its own coins. */
export function returnable(
  network: Network,
  chain: ConnectedChain,
  lanes: LaneResponse[],
  other: Network,
): Sendable[] {
  return sendable(network, chain, lanes, other).map(({ asset, channel }) => {
    const own = other.assets.find((each) => voucherOf(each, channel).key === asset.key);
    const there = own ?? distinct(voucherOf(asset, turned(channel)), other.assets, network.file.chain_id);
    return { asset: there, channel: turned(channel) };
  });
}

type Terms = {
  /** Name of the other chain. */
  to: string;
  sender: string;
  /** Undefined until a valid address is entered. */
  receiver: string | undefined;
  now: number;
  /** What the other chain lets in, where that is known. */
  limits?: Limit[];
};

export function transfer(
  network: Network,
  all: Sendable[],
  { to, sender, receiver, now, limits = [] }: Terms,
): Exchange {
  const outcome = (paid: AssetAmount, timeout: number, calls: Outcome["calls"]): Outcome => ({
    pays: [paid],
    gets: [],
    // Only the protocol's chain has its vouchers checked.
    returns: network.has("usdm") && isVoucher(paid.asset) ? paid.asset : undefined,
    facts: [
      { name: t("Goes to"), value: `${receiver} (${to})` },
      { name: t("Arrives"), value: t("Usually within a minute") },
      { name: t("Otherwise refunded after"), value: formatTime(timeout, now) },
    ],
    label: t("Send {amount}", { amount: formatAmount(paid) }),
    calls,
  });
  return {
    verb: t("Send"),
    payLabel: t("You send"),
    pays: all.map(({ asset }) => asset),
    gets: [],
    ...(receiver === undefined && { missing: t("Enter an address on {to}", { to }) }),
    previews({ pay: asset, amount }) {
      const here = all.find((each) => each.asset.key === asset.key)?.channel.here;
      if (here === undefined || receiver === undefined) return [];
      const paid = { asset, amount };
      const denom = coinAt(asset, here.port);
      if (denom === undefined) {
        const msg: TransferMsg = { channel: here.channel, remote_address: receiver };
        const question = { token: asset.key.replace("cw20:", ""), amount: amount.toString(), transfer: msg };
        return [
          preview(network.query("bridge", { simulate_transfer: question }), ({ timeout }) =>
            outcome(paid, timeout, () => [pay(network.address("bridge"), paid, msg)]),
          ),
        ];
      }
      const coin = { denom, amount: amount.toString() };
      const timeout = now + RELAY_TIME;
      const left = limits.find((limit) => limit.asset?.symbol === asset.symbol)?.left;
      const tooMuch = left !== undefined && amount > left;
      const result: Preview = tooMuch
        ? { refusal: { code: "bridge_limit", message: "", value: coin.amount, limit: left.toString() } }
        : { outcome: outcome(paid, timeout, () => [{ ...here, coin, receiver, timeout }]) };
      // There is no simulation to ask for. The chain checks the whole transaction before the wallet opens.
      return [mapQuery(bankBalances(sender, network), () => result)];
    },
  };
}

/** What the bridge lets pass now, in one direction. */
export function laneLimit(
  network: Network,
  { channel, token, out, home }: LaneResponse,
  way: "out" | "home",
  pauses: PauseEntry[],
): Limit {
  const asset = network.assetOf({ cw20: token });
  const { level, capacity } = way === "out" ? out : home;
  const paused = pauses.some(
    (entry) => entry.paused && (entry.switch as Record<string, string>)[way] === channel,
  );
  return {
    name:
      way === "out"
        ? t("{symbol} outbound limit", { symbol: asset.symbol })
        : t("{symbol} inbound limit", { symbol: asset.symbol }),
    asset,
    total: BigInt(capacity),
    left: paused ? 0n : BigInt(level),
    note: paused
      ? t("Paused at the moment.")
      : t("Refills over a day, and with transfers in the opposite direction."),
  };
}
