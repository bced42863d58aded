// No function that quotes may skip the price rule. ways.test.ts tests the rule itself.

import { describe, expect, test } from "vitest";
import vectors from "../../tests/vectors/orders.json" with { type: "json" };
import {
  type Appraisal,
  type Mars,
  paymentLink,
  type QuoteOptions,
  quoteGateway,
  quoteGatewayPayment,
  quotePayment,
  quoteSwap,
  quoteTrade,
} from "../src/index.js";
import { marsWith, network, type State, usdc, usdm } from "./market.js";

const bill = { invoice: { merchant: 1, id: "a", usdm: "96000000", expiry: 1 }, signature: "00".repeat(64) };
const signed = { chainId: network.file.chain_id, contract: network.address("payments"), ...bill };
const link = paymentLink("", signed);
const purchase = { pay: usdc, get: usdm, amount: 100_000_000n };
const sale = { ...purchase, pay: usdm, get: usdc };
const route = [{ pool: 1, ask: usdm.id }];

type Entries = Record<string, (mars: Mars, options?: QuoteOptions) => Promise<Appraisal | undefined>>;

const MINTING: Entries = {
  trade: (mars, options) => mars.trade("100 USDC", "USDM", options),
  mint: (mars, options) => mars.mint("100 USDC", options),
  payInvoice: (mars, options) => mars.payInvoice(link, { with: "USDC", ...options }),
  quoteTrade: async (mars, options) => (await quoteTrade(mars, network, { ...purchase, ...options })).best,
  quoteGateway: async (mars, options) =>
    (await quoteGateway(mars, network, { ...purchase, ...options })).best,
  quotePayment: (mars, options) => quotePayment(mars, network, signed, usdc, options),
  quoteGatewayPayment: (mars, options) => quoteGatewayPayment(mars, network, signed, usdc, options),
};
const OTHERS: Entries = {
  redeem: (mars, options) => mars.redeem("100 USDM", options),
  exit: (mars, options) => mars.exit("100 USDM", options),
  swap: (mars, options) => mars.swap("100 USDM", "USDC", options),
  quoteSwap: (mars, options) => quoteSwap(mars, network, { ...sale, ...options }),
  "a sale by quoteGateway": async (mars, options) =>
    (await quoteGateway(mars, network, { ...sale, ...options })).best,
};

describe.each(Object.entries({ ...MINTING, ...OTHERS }))("%s", (name, quote) => {
  const poor = marsWith({ treasury: 8_000n, pool: 8_000n });
  const appraisal = { loss: 2_000n, warnings: expect.arrayContaining(["loss"]) };

  test("obeys maxLoss", async () => {
    expect(await quote(poor, { maxLoss: 2_000n })).toMatchObject(appraisal);
    await expect(quote(poor, { maxLoss: 1_999n })).rejects.toThrow("can lose 20%; maxLoss allows 19.99%");
    for (const maxLoss of [-1n, Number.NaN, "1%"] as bigint[])
      await expect(quote(poor, { maxLoss })).rejects.toThrow(`maxLoss is ${maxLoss};`);
  });

  test("has a default", async () => {
    if (name === "exit") expect(await quote(poor)).toMatchObject(appraisal);
    else await expect(quote(poor)).rejects.toThrow("can lose 20%; maxLoss allows 5%");
    expect((await quote(marsWith({ treasury: 9_500n, pool: 9_500n })))?.loss).toBe(500n);
  });

  test("does not pass a limit because the node failed", () =>
    expect(quote(marsWith({ broken: ["inspect"] }), { maxLoss: 1n })).rejects.toThrow(
      "no answer to inspect",
    ));

  test("nor its default", async () => {
    const quoted = quote(marsWith({ broken: ["inspect"] }));
    if (name === "exit") expect((await quoted)?.warnings).toEqual(["unpriced"]);
    else await expect(quoted).rejects.toThrow("no answer to inspect");
  });

  test.each<State>([{ coverage: 9_899n }, { broken: ["solvency"] }])(
    "warns of %o only if it mints",
    async (state) => {
      expect((await quote(marsWith(state)))?.warnings).toEqual(name in MINTING ? ["uncovered"] : []);
    },
  );
});

test("plain JavaScript may give the limit as a number", async () => {
  const trade = (maxLoss: unknown) =>
    marsWith({ canMint: false, pool: 8_000n }).trade("1 USDC", "USDM", { maxLoss: maxLoss as bigint });
  expect((await trade(Number.POSITIVE_INFINITY)).loss).toBe(2_000n);
  await expect(trade(1_999.5)).rejects.toThrow("allows 19.99%");
});

test("one variable holds a mint, an exit, a redemption, a swap or a payment", async () => {
  const mars = marsWith({});
  let quote = await mars.exit("1 USDM");
  quote = await mars.redeem("1 USDM");
  quote = await mars.swap("1 USDM", "USDC");
  quote = await mars.payInvoice(link);
  quote = await mars.mint("1 USDC");
  expect(quote.way).toBe("mint");
});

test("redemptions and gateway payments need neither an oracle nor pools", async () => {
  const mars = marsWith({ failing: ["inspect", "pools"] });
  expect((await mars.redeem("1 USDM")).warnings).toEqual(["unpriced"]);
  expect((await quoteGatewayPayment(mars, network, signed, usdc)).action).toEqual({ pay: bill });
});

test("paying in USDM loses nothing", async () => {
  const [mars, nothing] = [marsWith({ coverage: 1n }), { loss: 0n, warnings: [] }];
  expect(await mars.payInvoice(link, { maxLoss: 0n })).toMatchObject(nothing);
  expect(await quoteGatewayPayment(mars, network, signed, usdm, { maxLoss: 0n })).toMatchObject(nothing);
});

test.each([
  [0n, "0 XMS"],
  [2_500n, "20 XMS"],
])("queued USDM is not lost, with %s bp paid now", async (paidNow, paid) => {
  const mars = marsWith({ treasury: 8_000n, paidNow });
  expect(await mars.redeem("100 USDM", { queue: true, maxLoss: 2_000n })).toMatchObject({
    pays: network.amount("100 USDM"),
    gets: [network.amount(paid)],
    loss: 2_000n,
  });
  await expect(mars.redeem("100 USDM", { queue: true })).rejects.toThrow("maxLoss allows 5%");
});

test.each(vectors.orders)(
  "$name",
  async ({ mint, exit, swap, forfeits, tolerance = 50, max_loss, takes }) => {
    const rate = (amount = "0") => (BigInt(amount) * 10_000n) / sale.amount;
    const mars = marsWith({ treasury: rate(mint ?? exit), pool: rate(swap), xms: rate(forfeits) });
    const limits = { tolerance: BigInt(tolerance), maxLoss: max_loss ? BigInt(max_loss) : undefined };
    const found = quoteGateway(mars, network, { ...(mint ? purchase : sale), ...limits });
    if (takes.startsWith("loss"))
      return expect(found).rejects.toThrow(`maxLoss allows ${Number(max_loss) / 100}%`);
    const { way, action } = (await found).best ?? expect.unreachable();
    expect(`${way} ${Object.values(action)[0].min_out}`).toBe(takes);
  },
);

test.each(["pay", "get"] as const)(
  "a sale with an exact %s prefers the exit, and advises no detour",
  async (exact) => {
    const { quotes, direct } = await quoteGateway(marsWith({ pool: 10_030n }), network, { ...sale, exact });
    expect([quotes.map(({ way }) => way), direct]).toEqual([["exit", "swap"], undefined]);
  },
);

test.each<[State, object | undefined]>([
  [{}, { mint: { min_out: "99500000" } }],
  [{ pool: 10_050n }, { mint: { min_out: "99500000" } }],
  [{ pool: 10_100n }, { buy: { route, min_out: "100495000" } }],
  [{ canMint: false }, { buy: { route, min_out: "99500000" } }],
])("the gateway's order for USDM with %o", async (state, action) => {
  expect((await quoteGateway(marsWith(state), network, purchase)).best?.action).toEqual(action);
});

test("the gateway waits for the treasury instead of losing more than 1%", () =>
  expect(quoteGateway(marsWith({ canMint: false, pool: 9_899n }), network, purchase)).rejects.toThrow(
    "can lose 1.01%; maxLoss allows 1%. The treasury refuses to mint",
  ));

test("the gateway swaps for an invoice if that takes a smaller transfer", async () => {
  const quote = (state: State) => quoteGatewayPayment(marsWith(state), network, signed, usdc);
  expect((await quote({ pool: 10_050n })).way).toBe("mint");
  expect((await quote({ pool: 10_051n })).way).toBe("swap");
  expect(await quote({ canMint: false, pool: 9_600n })).toMatchObject({
    action: { buy_and_pay: { route, ...bill } },
    pays: network.amount("100.5 USDC"),
    change: network.amount("0.48 USDM"),
    loss: 400n,
  });
  await expect(quote({ canMint: false, pool: 9_400n })).rejects.toThrow("maxLoss allows 5%");
});
