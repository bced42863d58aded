// Transfers to other chains, and what became of them, from the events of IBC.

import { attributesOf, type Channel, type Event, TRANSFER_PORT, type Transaction } from "mars-sdk";
import { fromHex, toText } from "mars-sdk/wire";

import { searchTransactions } from "./history";
import type { Live } from "./live";

/** A transfer that left a chain. */
export type Packet = {
  channel: string;
  sequence: string;
  /** As the sending chain writes it: `cw20:…`, a coin, or `transfer/CHANNEL/…` for what came from the other chain. */
  denom: string;
  amount: bigint;
  receiver: string;
  /** Time from which it can no longer arrive, seconds. */
  timeout: number;
  height: number;
};

/** `delivered`: the other chain has it, but this one does not know yet whether it was accepted. */
export type Stage = "sent" | "delivered" | "arrived" | "refunded";

type Attributes = Record<string, string>;

/** The events of one kind with their attributes, and the other events of the same message. */
function eventsOf(transaction: Transaction, type: string): { attributes: Attributes; beside: Event[] }[] {
  const { events } = transaction.tx_result;
  return events
    .filter((event) => event.type === type)
    .map((event) => {
      const attributes = attributesOf(event);
      const beside = events.filter((each) => attributesOf(each).msg_index === attributes.msg_index);
      return { attributes, beside };
    });
}

/** The last transfers of an account over a channel, newest first. */
export async function sentPackets(live: Live, sender: string, { here }: Channel): Promise<Packet[]> {
  // The index finds only what is in one event, and that of the packet does not name the sender.
  const event = here.port === TRANSFER_PORT ? "ibc_transfer" : "wasm-mars_bridge_out";
  const query = `${event}.sender='${sender}'`;
  const found = await searchTransactions(live, query, 1, 10);
  return found.flatMap((transaction) =>
    eventsOf(transaction, "send_packet")
      .filter(({ attributes }) => attributes.packet_src_channel === here.channel)
      .map(({ attributes }) => {
        const data = JSON.parse(toText(fromHex(attributes.packet_data_hex ?? ""))) as Attributes;
        return {
          channel: here.channel,
          sequence: attributes.packet_sequence ?? "",
          denom: data.denom ?? "",
          amount: BigInt(data.amount ?? 0),
          receiver: data.receiver ?? "",
          timeout: Number(BigInt(attributes.packet_timeout_timestamp ?? 0) / 1_000_000_000n),
          height: Number(transaction.height),
        };
      }),
  );
}

/** What became of a transfer. `to` is the chain that it went to, where its node is known. */
export async function stageOf(
  { channel, sequence }: Packet,
  { there }: Channel,
  from: Live,
  to: Live | undefined,
): Promise<Stage> {
  const search = async (live: Live, event: string, side: "src" | "dst", channel: string) => {
    const query = `${event}.packet_${side}_channel='${channel}' AND ${event}.packet_sequence='${sequence}'`;
    const found = await searchTransactions(live, query, 1, 3);
    return found
      .flatMap((transaction) => eventsOf(transaction, event))
      .find(
        ({ attributes }) =>
          attributes.packet_sequence === sequence && attributes[`packet_${side}_channel`] === channel,
      );
  };
  const acknowledged = await search(from, "acknowledge_packet", "src", channel);
  if (acknowledged !== undefined) return isRefund(acknowledged.beside) ? "refunded" : "arrived";
  if ((await search(from, "timeout_packet", "src", channel)) !== undefined) return "refunded";
  const received = to && (await search(to, "recv_packet", "dst", there.channel));
  return received === undefined ? "sent" : "delivered";
}

/** Whether the bridge or the transfer module paid the sender back because the other chain refused. */
const isRefund = (events: Event[]) =>
  events.some(
    (event) =>
      event.type === "wasm-mars_bridge_refunded" ||
      (event.type === "fungible_token_packet" && attributesOf(event).error !== undefined),
  );
