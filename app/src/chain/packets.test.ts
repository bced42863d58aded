import type { Event, Transaction } from "mars-sdk";
import { toHex } from "mars-sdk/wire";
import { expect, test } from "vitest";
import { nestedJson, TRANSACTION_BYTES } from "../../../sdk/test/nested";
import { network } from "../test/network";
import { connectTo } from "../test/node";
import type { Live } from "./live";
import { deadlineOf, fateOf, orderOf, type Packet, packetsIn, refusalOf, sentPackets } from "./packets";

const channel = {
  here: { port: "wasm.mars1bridge", channel: "channel-0" },
  there: { port: "transfer", channel: "channel-7" },
};
const packet = { channel: "channel-0", farChannel: "channel-7", sequence: "5" } as Packet;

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
  connectTo({
    tx_search({ query = "" }) {
      const key = Object.keys(found).find((each) => query.includes(`${each}.`));
      return { txs: key === undefined ? [] : [found[key]] };
    },
  });

const told = (type: string, message = "1") =>
  event(type, {
    packet_sequence: "5",
    packet_src_channel: "channel-0",
    packet_dst_channel: "channel-7",
    msg_index: message,
  });

const hex = (value: object) => toHex(new TextEncoder().encode(JSON.stringify(value)));
const stageOf = async (from: Live, to?: Live) => (await fateOf(packet, from, to)).stage;
const answering = (ack: object, ...events: Event[]) => {
  const { type, attributes } = told("write_acknowledgement");
  const written = { type, attributes: [...attributes, { key: "packet_ack_hex", value: hex(ack) }] };
  return indexed({ [type]: transaction(written, ...events) });
};

test("a transfer is read from its event", async () => {
  const data = { amount: "2500000", denom: "cw20:mars1usdm", receiver: "orbit1you", sender: "mars1you" };
  const send = event("send_packet", {
    packet_data_hex: hex(data),
    packet_sequence: "5",
    packet_src_channel: "channel-0",
    packet_dst_channel: "channel-7",
    packet_timeout_timestamp: "1800000000000000001",
  });
  expect(
    await sentPackets({ live: indexed({ "wasm-mars_bridge_out": transaction(send) }), network }, "mars1you", [
      channel,
    ]),
  ).toEqual([
    {
      channel: "channel-0",
      sequence: "5",
      denom: "cw20:mars1usdm",
      amount: 2_500_000n,
      receiver: "orbit1you",
      timeout: 1_800_000_000,
      farChannel: "channel-7",
      sender: "mars1you",
      memo: "",
    },
  ]);
});

test("the way of a transfer is followed over both chains", async () => {
  const nothing = indexed({});
  expect(await stageOf(nothing)).toBe("sent");
  const there = answering({ result: "AQ==" });
  expect(await stageOf(nothing, there)).toBe("arrived");
  const confirmed = indexed({ acknowledge_packet: transaction(told("acknowledge_packet")) });
  expect(await stageOf(confirmed)).toBe("arrived");
  const late = indexed({ timeout_packet: transaction(told("timeout_packet")) });
  expect(await stageOf(late)).toBe("expired");
});

test("only a refund of the same message counts, because relayers report several transfers at once", async () => {
  const refund = (index: string) => event("wasm-mars_bridge_refunded", { msg_index: index });
  const report = (...events: Event[]) =>
    indexed({ acknowledge_packet: transaction(told("acknowledge_packet"), ...events) });
  expect(await stageOf(report(refund("2")))).toBe("arrived");
  expect(await stageOf(report(refund("1")))).toBe("refunded");
  const coins = event("fungible_token_packet", { error: "ABCI code: 1", msg_index: "1" });
  expect(await stageOf(report(coins))).toBe("refunded");
});

test("a rejection has its reason, and is a refund only once the sending chain knows", async () => {
  const failed = event("ibccallbackerror-ibc_dest_callback", {
    "ibccallbackerror-callback_error":
      "paused: minting is paused (value mint, limit owner): execute wasm contract failed",
    msg_index: "1",
  });
  const there = answering({ error: "ABCI code: 5" }, failed);
  const fate = await fateOf(packet, indexed({}), there);
  expect([fate.stage, refusalOf(fate)?.code]).toEqual(["rejected", "paused"]);
  // A second relayer's report changes nothing, and so has no refund beside it.
  const refund = event("fungible_token_packet", { error: "ABCI code: 5", msg_index: "1" });
  const twice = indexed({
    acknowledge_packet: transaction(told("acknowledge_packet", "0"), told("acknowledge_packet"), refund),
  });
  expect([await stageOf(twice), await stageOf(twice, there)]).toEqual(["refunded", "refunded"]);
});

test("one chain's index is enough, and none is an error", async () => {
  const broken = connectTo({ tx_search: () => Promise.reject(new Error("no index")) });
  expect(await stageOf(broken, answering({ result: "AQ==" }))).toBe("arrived");
  expect(await stageOf(broken, indexed({}))).toBe("sent");
  await expect(stageOf(broken, broken)).rejects.toThrow("no index");
});

test("an account sees only what its own outbox sent, for orders that it signed", async () => {
  const order = (name: string, contract = "mars1gateway", owner = name) => [
    event("wasm-mars_gateway_order", { _contract_address: contract, owner, recipient: `outbox of ${name}` }),
    event("send_packet", {
      packet_src_channel: "channel-0",
      packet_data_hex: hex({ amount: "1", sender: `outbox of ${name}` }),
    }),
  ];
  const events = [...order("other"), ...order("you"), ...order("forger", "mars1forger", "you")];
  const signedBy = (sender: string) => {
    const signed = event("message", { action: "/cosmwasm.wasm.v1.MsgExecuteContract", sender });
    const live = indexed({
      // A search by owner would find only the newer orders of third parties.
      "wasm-mars_outbox_sent": { ...transaction(...order("you")), hash: "01" },
      "transfer.sender='you' AND transfer": transaction(signed, ...events),
    });
    return sentPackets({ live, network }, "you", [channel]);
  };
  expect(await signedBy("you")).toMatchObject([{ sender: "outbox of you" }]);
  expect(await signedBy("stranger")).toEqual([]);
});

test("a packet's order is found among the others of the same message", () => {
  const order = (channel: string, sequence: string) =>
    event("wasm-mars_gateway_order", { _contract_address: "mars1gateway", channel, sequence });
  const [paid, sent] = [event("wasm-mars_payment", {}), event("send_packet", {})];
  const others = [order("channel-7", "4"), sent, paid, order("channel-0", "5")];
  const events = [...others, paid, order("channel-7", "5"), sent, ...others];
  expect(orderOf(packet, events, "mars1gateway")).toMatchObject({
    order: { channel: "channel-7", sequence: "5" },
    before: [paid],
    after: [sent],
  });
  expect(orderOf(packet, others, "mars1gateway")).toBeUndefined();
});

test.each(Object.entries(nestedJson(TRANSACTION_BYTES / 4)))(
  "a memo of nested %s spoils no transfer",
  (_, deep) => {
    const memo = `{"mars":{"action":{"pay":{"invoice":{"expiry":${deep}}}}}}`;
    const send = (packet_data_hex: string) =>
      event("send_packet", { packet_data_hex, packet_timeout_timestamp: "9000000000" });
    const foreign = Buffer.from(`{"amount":${deep}}`).toString("hex");
    const found = packetsIn([send(foreign), send(hex({ amount: "5", memo }))]);
    expect(found.map((each) => [each.amount, deadlineOf(each)])).toEqual([[5n, 9]]);
  },
);
