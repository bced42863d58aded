import { bech32 } from "@scure/base";
import { describe, expect, test } from "vitest";
import {
  type GiftOptions,
  type Mars,
  NodeError,
  paymentLink,
  type Query,
  quoteGatewayPayment,
} from "../src/index.js";
import { QueryFailed } from "../src/node.js";
import { marsWith, network, usdc, usdm } from "./market.js";

const bill = { invoice: { merchant: 1, id: "a", usdm: "96000000", expiry: 1 }, signature: "00".repeat(64) };
const signed = { chainId: network.file.chain_id, contract: network.address("payments"), ...bill };
const link = paymentLink("", signed);

const address = (bytes: number, fill: number): string =>
  bech32.encode("mars", bech32.toWords(new Uint8Array(bytes).fill(fill)));
const [LP, MULTISIG, INTERCHAIN, UNANSWERED] = [
  address(32, 3),
  address(32, 4),
  address(32, 5),
  address(32, 6),
];

/** A chain that has `LP` and `MULTISIG`, and a shop that pays out to this address. */
function marsPaying(payout: string): Mars {
  const [mars, market] = [marsWith({}), marsWith({ payout })];
  mars.query = async <T>(query: Query<T>) => {
    if (query.key.includes(UNANSWERED)) throw new NodeError("offline");
    if (query.key.includes(INTERCHAIN)) throw new QueryFailed("no such contract");
    if (query.path.endsWith("ContractInfo")) return true as T;
    if (query.key.includes(LP)) return { symbol: "LP" } as T;
    if (query.key.includes(MULTISIG)) throw new QueryFailed("query wasm contract failed");
    return market.query(query);
  };
  return mars;
}

describe.each<[string, (mars: Mars, options?: GiftOptions) => Promise<unknown>]>([
  ["in USDM", (mars, options) => mars.payInvoice(link, options)],
  ["in USDC", (mars, options) => mars.payInvoice(link, { with: "USDC", ...options })],
  [
    "in USDM through the gateway",
    (mars, options) => quoteGatewayPayment(mars, network, signed, usdm, options),
  ],
  [
    "in USDC through the gateway",
    (mars, options) => quoteGatewayPayment(mars, network, signed, usdc, options),
  ],
])("a payment %s", (_, pay) => {
  test.each([
    ["a burn address", address(20, 0)],
    ["a token's contract", LP],
    ["the usdm contract", network.address("usdm")],
    ["the treasury contract, which credits nobody", network.address("treasury")],
    ["the chain's module fee_collector", "mars17xpfvakm2amg962yls6f84z3kell8c5ldy6e7x"],
  ])("must be a gift if the shop pays out to %s", async (reason, payout) => {
    await expect(pay(marsPaying(payout))).rejects.toMatchObject({
      name: "UnsafeRecipient",
      message: expect.stringContaining(`${payout} is ${reason}`),
    });
    expect(await pay(marsPaying(payout), { gift: true })).toHaveProperty("pays");
  });

  test.each([address(20, 1), MULTISIG, INTERCHAIN, network.address("governance")])(
    "can go to %s",
    async (payout) => expect(await pay(marsPaying(payout))).toHaveProperty("pays"),
  );

  test("does not pass because the look-up failed", () =>
    expect(pay(marsPaying(UNANSWERED))).rejects.toThrow("offline"));
});
