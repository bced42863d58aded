import type { Event, Transaction } from "mars-sdk";
import { toHex } from "mars-sdk/wire";
import { expect, test } from "vitest";

import type { Live } from "./live";
import { type Packet, sentPackets, stageOf } from "./packets";

const channel = {
  here: { port: "wasm.mars1bridge", channel: "channel-0" },
  there: { port: "transfer", channel: "channel-7" },
};
const packet = { channel: "channel-0", sequence: "5" } as Packet;

const event = (type: string, attributes: Record<string, string>): Event => ({
  type,
  attributes: Object.entries(attributes).map(([key, value]) => ({ key, value })),
});
const transaction = (...events: Event[]): Transaction => ({
  hash: "00",
  height: "9",
  tx_result: { code: 0, log: "", events },
});

/** A chain whose index finds a transaction by the first event in the query. */
const indexed = (found: Record<string, Transaction>) =>
  ({
    rpc: {
      batched: async (_: string, { query }: { query: string }) => {
        const key = Object.keys(found).find((each) => query.includes(`${each}.`));
        return { txs: key === undefined ? [] : [found[key]], total_count: "1" };
      },
    },
  }) as unknown as Live;

const told = (type: string, message = "1") =>
  event(type, {
    packet_sequence: "5",
    packet_src_channel: "channel-0",
    packet_dst_channel: "channel-7",
    msg_index: message,
  });

test("a transfer is read from its event", async () => {
  const data = { amount: "2500000", denom: "cw20:mars1usdm", receiver: "orbit1you", sender: "mars1you" };
  const send = event("send_packet", {
    packet_data_hex: toHex(new TextEncoder().encode(JSON.stringify(data))),
    packet_sequence: "5",
    packet_src_channel: "channel-0",
    packet_timeout_timestamp: "1800000000000000001",
  });
  expect(
    await sentPackets(indexed({ "wasm-mars_bridge_out": transaction(send) }), "mars1you", channel),
  ).toEqual([
    {
      channel: "channel-0",
      sequence: "5",
      denom: "cw20:mars1usdm",
      amount: 2_500_000n,
      receiver: "orbit1you",
      timeout: 1_800_000_000,
      height: 9,
    },
  ]);
});

test("the way of a transfer is followed over both chains", async () => {
  const nothing = indexed({});
  expect(await stageOf(packet, channel, nothing, undefined)).toBe("sent");
  const there = indexed({ recv_packet: transaction(told("recv_packet")) });
  expect(await stageOf(packet, channel, nothing, there)).toBe("delivered");
  const confirmed = indexed({ acknowledge_packet: transaction(told("acknowledge_packet")) });
  expect(await stageOf(packet, channel, confirmed, there)).toBe("arrived");
  const late = indexed({ timeout_packet: transaction(told("timeout_packet")) });
  expect(await stageOf(packet, channel, late, undefined)).toBe("refunded");
});

test("only a refund of the same message counts, because relayers report several transfers at once", async () => {
  const refund = (index: string) => event("wasm-mars_bridge_refunded", { msg_index: index });
  const report = (...events: Event[]) =>
    indexed({ acknowledge_packet: transaction(told("acknowledge_packet"), ...events) });
  expect(await stageOf(packet, channel, report(refund("2")), undefined)).toBe("arrived");
  expect(await stageOf(packet, channel, report(refund("1")), undefined)).toBe("refunded");
  const coins = event("fungible_token_packet", { error: "ABCI code: 1", msg_index: "1" });
  expect(await stageOf(packet, channel, report(coins), undefined)).toBe("refunded");
});
