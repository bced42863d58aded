// Where the channels of a chain lead, and transfers over them.

import type { CoinTransfer, Message } from "./message.js";
import { type Querier, unlessRefused } from "./node.js";
import type { Query } from "./query.js";
import { checked } from "./recipient/check.js";
import type { GiftOptions } from "./recipient/loss.js";
import { decodeFields, decodeNumber, encodeFields, fromHex, toText } from "./wire.js";

/** Port of a chain's own transfer module. */
export const TRANSFER_PORT = "transfer";
/** State of a channel that both chains have opened. */
const OPEN = 3;

export type End = { port: string; channel: string };
/** A channel, with its ends on this chain and on the other one. */
export type Channel = { here: End; there: End };
/** A chain that can be reached. */
export type ConnectedChain = {
  chainId: string;
  /** Whether this chain can still verify the other one. Without a relayer this ends after some weeks. */
  active: boolean;
  channels: Channel[];
};

/** Injective would reject such a packet only after it was sent. Every chain with the transfer module takes bech32. */
export function assertNotHex(receiver: string): void {
  if (/^(0x|[\da-f]{40}$)/i.test(receiver.trim())) {
    throw new RangeError(
      `${receiver} cannot receive an IBC transfer. Give the account's bech32 address, such as inj1… on Injective.`,
    );
  }
}

/**
 * Sends a coin to another chain. Throws `RangeError` if the receiver is written as `0x…`, or if it or one in the memo is
 * a burn address and `gift` is not set.
 */
export function ibcTransfer(transfer: CoinTransfer, options?: GiftOptions): Message[] {
  const message = checked(undefined, transfer, options);
  assertNotHex(transfer.receiver);
  return [message];
}

const first = (fields: Map<number, Uint8Array[]>, field: number) =>
  fields.get(field)?.[0] ?? new Uint8Array();
const text = (fields: Map<number, Uint8Array[]>, field: number) => toText(fields.get(field)?.[0]);

const PAGE = 1_000;

const channelsAfter = (before: Channel[], key: Uint8Array): Query<Channel[]> => ({
  key: "ibc channels",
  path: "/ibc.core.channel.v1.Query/Channels",
  data: encodeFields(fromHex(encodeFields(key, 0, PAGE))),
  read: (bytes) =>
    before.concat(
      (decodeFields(bytes).get(1) ?? []).flatMap((each) => {
        if (decodeNumber(each, 1) !== OPEN) return [];
        const channel = decodeFields(each);
        const there = decodeFields(first(channel, 3));
        return {
          here: { port: text(channel, 6), channel: text(channel, 7) },
          there: { port: text(there, 1), channel: text(there, 2) },
        };
      }),
    ),
  more(value, bytes) {
    const next = first(decodeFields(first(decodeFields(bytes), 2)), 1);
    return next.length > 0 ? channelsAfter(value, next) : undefined;
  },
  shownAs: { message: { ibc: { channels: {} } } },
});

export const openChannels: Query<Channel[]> = /* @__PURE__ */ channelsAfter([], new Uint8Array());

/** The client that verifies the chain at the other end of a channel. */
const clientOf = ({ port, channel }: End): Query<{ client: string; chainId: string }> => ({
  key: `ibc client of ${port} ${channel}`,
  path: "/ibc.core.channel.v1.Query/ChannelClientState",
  data: encodeFields(port, channel),
  read: (bytes) => {
    const client = decodeFields(first(decodeFields(bytes), 1));
    const state = decodeFields(first(decodeFields(first(client, 2)), 2));
    return { client: text(client, 1), chainId: text(state, 1) };
  },
  shownAs: { message: { ibc: { channel_client_state: { port, channel } } } },
});

/** `Active`, `Expired` or `Frozen`. */
const statusOf = (client: string): Query<string> => ({
  key: `ibc status of ${client}`,
  path: "/ibc.core.client.v1.Query/ClientStatus",
  data: encodeFields(client),
  read: (bytes) => text(decodeFields(bytes), 1),
  shownAs: { message: { ibc: { client_status: { client } } } },
});

/** Every chain that is connected by a transfer channel. Each takes two queries, unless it is not `wanted`. */
export async function connectedChains(
  chain: Querier,
  wanted: (channel: Channel) => boolean = () => true,
): Promise<ConnectedChain[]> {
  const channels = (await chain.query(openChannels))
    .filter(wanted)
    .filter(({ here }) => here.port === TRANSFER_PORT || here.port.startsWith("wasm."));
  const ends = await Promise.all(
    channels.map(async (channel) => {
      const { client, chainId } = await chain.query(clientOf(channel.here));
      return {
        channel,
        chainId,
        active: chainId !== "" && (await chain.query(statusOf(client))) === "Active",
      };
    }),
  );
  const found = new Map<string, ConnectedChain>();
  // Only chains with CometBFT have a chain id.
  for (const { channel, chainId, active } of ends.filter((end) => end.chainId !== "")) {
    const known = found.get(chainId) ?? { chainId, active: false, channels: [] };
    known.active ||= active;
    if (active) known.channels.push(channel);
    found.set(chainId, known);
  }
  return [...found.values()];
}

/** The origin of a coin `ibc/HASH`: its name there, and the channels that it took, the last one first. */
export type Origin = { base: string; channels: End[] };

/** Tries the ibc-go 10 query, then falls back to the ibc-go 8 one. */
export const originOf = async (chain: Querier, denom: string): Promise<Origin> =>
  (await unlessRefused(chain.query(denomQuery(denom)))) ?? chain.query(traceQuery(denom));

const denomQuery = (denom: string): Query<Origin> => ({
  key: `ibc origin of ${denom}`,
  path: "/ibc.applications.transfer.v1.Query/Denom",
  data: encodeFields(denom),
  read: (bytes) => {
    const origin = decodeFields(first(decodeFields(bytes), 1));
    const channels = (origin.get(3) ?? []).map((hop) => {
      const fields = decodeFields(hop);
      return { port: text(fields, 1), channel: text(fields, 2) };
    });
    return { base: text(origin, 1), channels };
  },
  shownAs: { message: { ibc: { denom } } },
});

const traceQuery = (denom: string): Query<Origin> => ({
  key: `ibc trace of ${denom}`,
  path: "/ibc.applications.transfer.v1.Query/DenomTrace",
  data: encodeFields(denom.replace("ibc/", "")),
  read: (bytes) => {
    const trace = decodeFields(first(decodeFields(bytes), 1));
    const hops = [...text(trace, 1).matchAll(/([^/]+)\/([^/]+)/g)];
    return { base: text(trace, 2), channels: hops.map(([, port = "", channel = ""]) => ({ port, channel })) };
  },
  shownAs: { message: { ibc: { denom_trace: denom } } },
});
