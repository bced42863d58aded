// Transfers to other chains, and what became of them, from the events of IBC.

import {
  attributesOf,
  type Channel,
  type Event,
  findEvents,
  findRefusal,
  type Network,
  parseJson,
  type Refusal,
  TRANSFER_PORT,
} from "mars-sdk";
import { fromHex, toText } from "mars-sdk/wire";
import { failure } from "../wallet/failure";
import { Feed } from "./feed";
import { searchTransactions } from "./history";
import type { Live } from "./live";
import { isSignedBy } from "./moves";
import type { NarrowSearch, PacketReport } from "./search";

/** A transfer that left a chain. */
export type Packet = {
  channel: string;
  /** The channel's name on the other chain. */
  farChannel: string;
  sequence: string;
  /** As the sending chain writes it: `cw20:…`, a coin, or `transfer/CHANNEL/…` for what came from the other chain. */
  denom: string;
  amount: bigint;
  sender: string;
  receiver: string;
  memo: string;
  /** Time from which it can no longer arrive, seconds. */
  timeout: number;
};

/** `rejected`: the other chain refused it, and it becomes `refunded` once the sending chain knows. `expired` is refunded too. */
export type Stage = "sent" | "arrived" | "rejected" | "refunded" | "expired";

/** `events` are those of its arrival or rejection, if a node of the other chain has them. */
export type Fate = { stage: Stage; events: Event[] };

type Attributes = Record<string, string>;

/** The transfers among the events of a transaction. */
export const packetsIn = (events: Event[]): Packet[] =>
  events
    .filter(({ type }) => type === "send_packet")
    .flatMap((event) => {
      const attributes = attributesOf(event);
      try {
        const data = parseJson<Attributes>(toText(fromHex(attributes.packet_data_hex ?? "")));
        if (data.amount === undefined) return [];
        return {
          channel: attributes.packet_src_channel ?? "",
          farChannel: attributes.packet_dst_channel ?? "",
          sequence: attributes.packet_sequence ?? "",
          denom: data.denom ?? "",
          amount: BigInt(data.amount),
          sender: data.sender ?? "",
          receiver: data.receiver ?? "",
          memo: data.memo ?? "",
          timeout: Number(BigInt(attributes.packet_timeout_timestamp ?? 0) / 1_000_000_000n),
        };
      } catch {
        // A packet of another protocol.
        return [];
      }
    });

/** When a transfer can no longer succeed: at its timeout, or when its invoice expires. Infinite without either. */
export function deadlineOf({ timeout, memo }: Packet): number {
  const last = timeout || Infinity;
  try {
    const { pay, buy_and_pay } = Object(parseJson(memo)).mars.action;
    return Math.min(last, (pay ?? buy_and_pay).invoice.expiry) || last;
  } catch {
    // It pays no invoice.
    return last;
  }
}

/**
 * The order that a packet placed, and the events between it and its neighbors. One message can deliver several
 * packets. An invoice is paid `before` the order's event, and the proceeds are forwarded `after` it.
 */
export function orderOf({ farChannel, sequence }: Packet, events: Event[], gateway: string) {
  const orders = events.flatMap((event, at) =>
    findEvents([event], gateway, "mars_gateway_order").map((order) => ({ order, at })),
  );
  const index = orders.findIndex(({ order }) => order.channel === farChannel && order.sequence === sequence);
  const own = orders[index];
  if (own === undefined) return undefined;
  return {
    order: own.order,
    before: events.slice((orders[index - 1]?.at ?? -1) + 1, own.at),
    after: events.slice(own.at + 1, orders[index + 1]?.at),
  };
}

/**
 * The last transfers of an account and of its outbox over some channels, newest first. Another call with the same
 * `feeds` downloads only new transactions.
 */
export async function sentPackets(
  { live, network }: { live: Live; network: Network },
  account: string,
  channels: Channel[],
  feeds = new Map<string, Feed>(),
): Promise<Packet[]> {
  // The index finds only what is in one event, and that of the packet does not name the sender. These are events that
  // others cannot cause, so that they cannot push the account's own transfers off the page.
  const queries = new Set(
    channels.map(
      ({ here }): NarrowSearch =>
        here.port === TRANSFER_PORT
          ? `ibc_transfer.sender='${account}'`
          : `wasm-mars_bridge_out.sender='${account}' AND wasm-mars_bridge_out._contract_address='${here.port.replace("wasm.", "")}'`,
    ),
  );
  const gateway = network.has("gateway") && network.address("gateway");
  if (gateway) queries.add(`transfer.sender='${account}' AND transfer.recipient='${gateway}'`);
  const found = await Promise.all(
    [...queries].map(async (query) => {
      const feed = feeds.get(query) ?? new Feed(live, [query]);
      feeds.set(query, feed);
      return (await feed.read(10)).transactions;
    }),
  );
  return [...new Map(found.flat().map((each) => [each.hash, each])).values()]
    .sort((a, b) => Number(b.height) - Number(a.height))
    .flatMap(({ tx_result: { events } }) => {
      // Anybody can name the account as an order's owner.
      const orders =
        gateway && isSignedBy(events, account) ? findEvents(events, gateway, "mars_gateway_order") : [];
      const own = [
        account,
        ...orders.filter(({ owner }) => owner === account).map(({ recipient }) => recipient),
      ];
      return packetsIn(events).filter(({ sender }) => own.includes(sender));
    })
    .filter(({ channel }) => channels.some(({ here }) => here.channel === channel));
}

/** The events of every message that emitted an event of this type for a packet. Relayers can repeat each other. */
async function reports(
  live: Live,
  type: PacketReport,
  side: "src" | "dst",
  packet: Packet,
): Promise<Event[]> {
  const [key, channel] = [`packet_${side}_channel`, side === "src" ? packet.channel : packet.farChannel];
  const query: NarrowSearch = `${type}.packet_sequence='${packet.sequence}' AND ${type}.${key}='${channel}'`;
  return (await searchTransactions(live, query, 1, 10)).flatMap(({ tx_result: { events } }) =>
    events
      .filter((event) => event.type === type)
      .map(attributesOf)
      .filter((found) => found.packet_sequence === packet.sequence && found[key] === channel)
      .flatMap(({ msg_index }) => events.filter((event) => attributesOf(event).msg_index === msg_index)),
  );
}

/** What became of a transfer. `to` is the chain that it went to. The word of either chain is enough. */
export async function fateOf(packet: Packet, from: Live, to: Live | undefined): Promise<Fate> {
  // The sending chain learns last, so it is asked first.
  const known = await stageAtSource(packet, from).catch((error: Error) => error);
  const received = to && (await reports(to, "write_acknowledgement", "dst", packet).catch(() => undefined));
  if (known instanceof Error && received === undefined) throw known;
  const events = received ?? [];
  const written = events
    .map(attributesOf)
    .find((each) => each.packet_ack_hex && each.packet_sequence === packet.sequence)?.packet_ack_hex;
  if (written === undefined) return { stage: known instanceof Error ? "sent" : known, events };
  if (toText(fromHex(written)).startsWith('{"result"')) return { stage: "arrived", events };
  return { stage: known === "refunded" ? known : "rejected", events };
}

async function stageAtSource(packet: Packet, from: Live): Promise<Stage> {
  const [acknowledged, expired] = await Promise.all([
    reports(from, "acknowledge_packet", "src", packet),
    reports(from, "timeout_packet", "src", packet),
  ]);
  if (acknowledged.length > 0) return isRefund(acknowledged) ? "refunded" : "arrived";
  return expired.length > 0 ? "expired" : "sent";
}

/** Whether the bridge or the transfer module paid the sender back because the other chain refused. */
const isRefund = (events: Event[]) =>
  events.some(
    (event) =>
      event.type === "wasm-mars_bridge_refunded" ||
      (event.type === "fungible_token_packet" && attributesOf(event).error !== undefined),
  );

/** Whether the coin's issuer made the other chain reject a transfer. Only that chain's events say so. */
export const isBlockedByIssuer = ({ events }: Fate): boolean =>
  events
    .filter(({ type }) => type.endsWith("fungible_token_packet"))
    .flatMap(({ attributes }) => attributes)
    .some(({ key, value }) => key.endsWith("error") && failure(value).kind === "blocked by issuer");

/** Why a contract rejected a transfer. The acknowledgement has only a code, but the callback's event has the text. */
export const refusalOf = ({ events }: Fate): Refusal | undefined =>
  findRefusal(
    events.flatMap(({ attributes }) => attributes).find(({ key }) => key.endsWith("callback_error"))?.value ??
      "",
  );
