import type { TradeQuote } from "mars-sdk";
import { type CoinTransfer, Network } from "mars-sdk";
import { expect, test } from "vitest";
import { answered, file, withCoins } from "../test/network";
import { entrances, type Order, throughGateway } from "./gateway";
import { voucher } from "./transfer";

const end = (number: number) => ({ port: "transfer", channel: `channel-${number}` });
const [impostor, real] = [
  { here: end(0), there: end(5) },
  { here: end(1), there: end(8) },
];
const orbit = { ...file, chain_id: "orbit-1", mars: { contracts: {} } };
const home = withCoins().file;
const network = new Network({
  ...home,
  assets: home.assets.map((each) =>
    each.symbol === "USDC" ? { ...each, base: voucher(real.here, "uusdc") } : each,
  ),
  mars: { ...home.mars, chains: [orbit] },
});
const [usdc, usdm] = [network.asset("USDC"), network.asset("USDM")];
const chains = [{ chainId: "orbit-1", active: true, channels: [impostor, real] }];

const owner = `mars1${"q".repeat(38)}`;

/** The transfer for 1,000 units with a tolerance of 1%, given the receipt of a mint or the quote of a swap. */
function transferFor(order: Order, receipt: object) {
  const [entrance = expect.unreachable()] = entrances(network, chains, [network.asset("BTC"), usdc]);
  const {
    pays: [pay = usdc],
    gets: [get = usdc],
    previews,
    trade,
  } = throughGateway(network, entrance, order);
  const typed = { side: "pay", amount: 1_000n, pay, get, tolerance: 100n } as const;
  const quotes = { best: undefined, quotes: [receipt as TradeQuote], unavailable: [] };
  const [preview] =
    trade?.read(quotes, typed) ?? previews(typed).map((query) => answered(query, { receipt }));
  const sent = preview?.outcome?.calls(600)[0] as CoinTransfer;
  const shown = preview?.outcome?.facts.find(({ name }) => name === "Minimum received")?.value;
  return { ...sent, memo: JSON.parse(sent.memo ?? ""), ...(trade && { shown }) };
}

const minted = { asset: usdc.id, amount: "1000", usdm: "1000", fee: "0", price: "1" };

test("a mint takes the channel that the treasury's USDC came over", () => {
  expect(transferFor({ way: "mint", owner, receiver: undefined }, minted)).toEqual({
    ...real.there,
    coin: { denom: "uusdc", amount: "1000" },
    receiver: "mars1gateway",
    timeout: 2_400,
    memo: {
      dest_callback: { address: "mars1gateway" },
      mars: { action: { mint: { min_out: "990" } }, deadline: 2_400, owner },
    },
  });
});

test("a sale sends the voucher of USDM, and names the route in the gateway's denoms", () => {
  const receipt = {
    way: "swap",
    pays: { asset: usdm, amount: 1_000n },
    gets: [{ asset: usdc, amount: 900n }],
    minReceived: [{ asset: usdc, amount: 900n }],
    route: [{ pool: 2, ask: usdc.id }],
  };
  expect(transferFor({ way: "sell", owner, receiver: "orbit1me" }, receipt)).toMatchObject({
    coin: { denom: voucher(real.there, "uusdm") },
    shown: expect.stringMatching(/^0\.000891\sUSDC$/),
    memo: {
      mars: {
        action: { sell: { route: [{ pool: 2, ask: usdc.id }], min_out: "891" } },
        forward: { receiver: "orbit1me" },
      },
    },
  });
});

test("an owner on the wrong chain is refused", () => {
  const order = { way: "mint", owner: owner.replace("mars", "orbit"), receiver: undefined } as const;
  expect(() => transferFor(order, minted)).toThrow("is not an account on mars-test-1");
});
