import {
  type GatewayAction,
  type GatewayOrder,
  gatewayCall,
  gatewayFeatures,
  gatewayOrder,
  Mars,
  Network,
} from "mars-sdk";
import { expect, test } from "vitest";
import { answered, file, network } from "./network.js";

/** An address with a payload of this many bytes, and six characters in place of the checksum. */
const address = (bytes: number) => `mars1q${"p".repeat(Math.ceil((bytes * 8) / 5) + 5)}`;
const order: GatewayOrder = { minOut: 1n, deadline: 1_800_000_000, owner: address(20) };

test("an address has a payload of 20 or 32 bytes", () => {
  expect([...Array(65).keys()].filter((bytes) => network.isAddress(address(bytes)))).toEqual([20, 32]);
  expect(network.isAddress(address(20).replace("q", "b"))).toBe(false);
  expect(() => new Mars(file).transfer(address(21), "5 USDM")).toThrow("not an address");
  expect(new Mars(file).transfer(address(32), "5 USDM")).toHaveLength(1);
});

test("an order at the gateway's limits is accepted", () => {
  const forward = {
    receiver: "a".repeat(256),
    channel: "channel-0",
    timeout: 604_800,
    memo: "a".repeat(4_096),
  };
  expect(JSON.parse(gatewayOrder(network, { ...order, minOut: 0n, forward }).memo).mars.forward).toEqual(
    forward,
  );
});

test.each<[string, Partial<GatewayOrder>]>([
  ["not an account", { owner: address(21) }],
  ["minOut", { minOut: -1n }],
  ["minOut", { minOut: 2n ** 128n }],
  ["deadline", { deadline: Number.NaN }],
  ["deadline", { deadline: 1_800_000_000.5 }],
  ["deadline", { deadline: 1_800_000_000_000 }],
  ["route", { route: [] }],
  ["forward.receiver", { forward: { receiver: "" } }],
  ["forward.timeout", { forward: { receiver: "a", timeout: 1_800_000_000 } }],
  ["forward.memo", { forward: { receiver: "a", memo: "é".repeat(2_049) } }],
])("an invalid order is rejected: %s", (problem, change) => {
  expect(() => gatewayOrder(network, { ...order, ...change })).toThrow(problem);
});

const { deadline, owner } = order;

test("orders that the gateway would refund are rejected", () => {
  const exit = { asset: { native: "uusdc" }, min_out: "0" };
  expect(() => gatewayOrder(network, { action: { exit }, deadline, owner })).toThrow("from 1 to");
  const forwarded = { deadline, owner, forward: { receiver: "a" } };
  const pay = { invoice: { merchant: 1, id: "A", usdm: "10000", expiry: deadline }, signature: "00" };
  expect(() => gatewayOrder(network, { ...forwarded, action: { pay } })).toThrow("cannot have a forward");
  const mint = { ...forwarded, action: { mint: { min_out: "1" } } };
  expect(() => gatewayCall(network, network.amount("1 USDC"), mint)).toThrow("forward.channel");
});

test("an owner that is an Ethereum-style address with another prefix is rejected", () => {
  const chains = [
    { ...file, bech32_prefix: "inj", key_algos: ["ethsecp256k1"] },
    { ...file, bech32_prefix: "coin", slip44: 60, key_algos: [] },
    { ...file, bech32_prefix: "evm", key_algos: ["eth_secp256k1"] },
    { ...file, bech32_prefix: "noble" },
  ];
  const connected = new Network({ ...file, mars: { ...file.mars, chains } });
  const to = (start: string) => () =>
    gatewayOrder(connected, { ...order, forward: { receiver: owner.replace("mars1q", start) } });
  for (const start of ["inj1q", "coin1q", "evm1q"]) expect(to(start)).toThrow("No key can sign for both");
  expect(to("inj1p")).not.toThrow();
  expect(to("noble1q")).not.toThrow();
});

test("an owner with the bytes of a hexadecimal receiver is rejected", () => {
  // The example of BIP 173.
  const owner = "mars1w508d6qejxtdg4y5r3zarvary0c5xw7kqqqqqq";
  const to = (receiver: string) => () => gatewayOrder(network, { ...order, owner, forward: { receiver } });
  expect(to("0x751E76e8199196d454941c45d1b3a323f1433bd6")).toThrow("No key can sign for both");
  expect(to("0x751E76e8199196d454941c45d1b3a323f1433bd7")).toThrow("Give the account's bech32 address");
});

test("a gateway can pay only if it has the network's payments contract", async () => {
  const features = (contract: string | null) =>
    gatewayFeatures({ query: async (query) => answered(query, { contract }) }, network);
  expect(await features(network.address("payments"))).toEqual({ exit: true, pay: true, buy: true });
  for (const other of [null, "mars1other"])
    expect(await features(other)).toEqual({ exit: true, pay: false, buy: true });
});

const to = (symbol: string) => [{ pool: 1, ask: network.asset(symbol).id }];
const bill = { invoice: { merchant: 1, id: "a", usdm: "1000", expiry: 1 }, signature: "00" };

test.each<[string, GatewayAction]>([
  ["minOut", { buy: { route: to("USDM"), min_out: "-1" } }],
  ["at least one pool", { buy: { route: [], min_out: "1" } }],
  ["end in the USDM token", { buy: { route: to("XMS"), min_out: "1" } }],
  ["end in the USDM token", { buy_and_pay: { route: to("BTC"), ...bill } }],
  ["cannot have a forward", { buy_and_pay: { route: to("USDM"), ...bill } }],
])("a malformed purchase is rejected: %s", (reason, action) => {
  const purchase = { action, deadline: 1, owner: address(20), forward: { receiver: "a" } };
  expect(() => gatewayOrder(network, purchase)).toThrow(reason);
});
