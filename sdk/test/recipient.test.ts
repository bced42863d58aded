import { gatewayCall, gatewayOrder, ibcTransfer, isBurnAddress, Mars, send } from "mars-sdk";
import { expect, test } from "vitest";

import vectors from "../../tests/vectors/recipients.json" with { type: "json" };
import { file, network } from "./network.js";

const REFUSAL = /is a burn address: everything sent to it is lost\. The option gift accepts that\.$/;
const GIFT = { gift: true };
const [burn, account] = [`mars1${"q".repeat(38)}`, `mars1${"p".repeat(38)}`];
const remoteBurn = burn.replace("mars", "noble");

test("burn addresses are those of the vectors", () => {
  expect([...vectors.burn, ...vectors.not_burn].filter(isBurnAddress)).toEqual(vectors.burn);
});

test.each([
  ["16 zero bytes", `0x1111${"00".repeat(16)}1111`, true],
  ["32 zero digits that fill only 15 bytes", `0x111${"0".repeat(32)}11111`, false],
  ["4 zero bytes after Hyperlane's padding", `0x${"00".repeat(16)}${"11".repeat(16)}`, false],
  ["32 zero bytes in upper-case bech32", `MARS1${"Q".repeat(58)}`, true],
  ["no bytes", "", false],
])("an address with %s", (_, address, burns) => expect(isBurnAddress(address)).toBe(burns));

test.each([
  [burn, REFUSAL],
  ["mars17xpfvakm2amg962yls6f84z3kell8c5ldy6e7x", "is the chain's module fee_collector"],
])("a transfer on this chain to %s must be a gift", (recipient, reason) => {
  const [mars, amount] = [new Mars(file), network.amount("1 USDM")];
  expect(() => mars.transfer(recipient, amount)).toThrow(reason);
  expect(() => send(recipient, amount)).toThrow(reason);
  expect(mars.transfer(recipient, amount, GIFT)).toMatchObject([GIFT]);
  expect(send(recipient, amount, GIFT)).toMatchObject(GIFT);
});

test("the collector can be paid, but cannot own an order", () => {
  const contracts = { ...file.mars.contracts, collector: { address: account } };
  const mars = new Mars({ ...file, mars: { contracts } });
  const order = { action: { mint: { min_out: "1" } }, deadline: 1, owner: account };
  expect(mars.transfer(account, "1 USDM")).toHaveLength(1);
  expect(() => gatewayOrder(mars.network, order)).toThrow("is the collector contract, which credits nobody");
});

test("a transfer over IBC to a burn address must be a gift", () => {
  const coin = { denom: "uusdm", amount: "1" };
  const transfer = { port: "transfer", channel: "channel-0", coin, receiver: remoteBurn, timeout: 1 };
  expect(() => ibcTransfer(transfer)).toThrow(REFUSAL);
  expect(ibcTransfer(transfer, GIFT)).toEqual([{ ...transfer, ...GIFT }]);
  expect(ibcTransfer({ ...transfer, receiver: account })).toHaveLength(1);
  const memo = JSON.stringify({ forward: { receiver: remoteBurn } });
  expect(() => ibcTransfer({ ...transfer, receiver: "pfm", memo })).toThrow(REFUSAL);
});

test.each([
  "0xa00C59fF5a080D2b954d0c75e46E22a0c371235a",
  " 0XA00C59FF5A080D2B954D0C75E46E22A0C371235A",
  "0xa00c59ff",
  "a00C59fF5a080D2b954d0c75e46E22a0c371235a",
])("the receiver '%s' is refused, since Injective would reject the packet", (receiver) => {
  const forward = { channel: "channel-0", receiver };
  const transfer = { ...forward, port: "transfer", coin: { denom: "uusdm", amount: "1" }, timeout: 1 };
  const order = { action: { mint: { min_out: "1" } }, deadline: 1, owner: account, forward };
  const reason = "cannot receive an IBC transfer. Give the account's bech32 address";
  expect(() => ibcTransfer(transfer, GIFT)).toThrow(reason);
  expect(() => gatewayOrder(network, order, GIFT)).toThrow(reason);
  expect(() => gatewayCall(network, network.amount("1 USDC"), order)).toThrow(reason);
});

test.each([
  ["owner", { owner: burn }],
  ["forward receiver", { owner: account, forward: { receiver: remoteBurn, channel: "channel-0" } }],
])("an order whose %s is a burn address must be a gift", (_, addresses) => {
  const order = { action: { mint: { min_out: "1" } }, deadline: 1, ...addresses };
  const paid = network.amount("1 USDC");
  expect(() => gatewayOrder(network, order)).toThrow(REFUSAL);
  expect(() => gatewayCall(network, paid, order)).toThrow(REFUSAL);
  expect(JSON.parse(gatewayOrder(network, order, GIFT).memo).mars).toEqual(order);
  expect(gatewayOrder(network, order, GIFT)).toMatchObject(GIFT);
  expect(gatewayCall(network, paid, order, GIFT)).toMatchObject({ msg: { order }, ...GIFT });
});
