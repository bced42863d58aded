import { type CoinTransfer, Network } from "mars-sdk";
import type { PoolResponse } from "mars-sdk/schema/swap";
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
const pool = {
  pool: 2,
  opened: 1,
  assets: [usdc, usdm].map(({ id }) => ({ asset: id, decimals: 6 })),
  prices: [{ low: "1" }],
  fee: { total: 4 },
} as PoolResponse;
const owner = `mars1${"q".repeat(38)}`;

/** The transfer for 1,000 units with a tolerance of 1%, if the contract's simulation gives this receipt. */
function transferFor(order: Order, receipt: object) {
  const [entrance = expect.unreachable()] = entrances(network, chains, [network.asset("BTC"), usdc]);
  const {
    pays: [pay = usdc],
    gets: [get = usdc],
    previews,
  } = throughGateway(network, entrance, [pool], order);
  const [query = expect.unreachable()] = previews({ side: "pay", amount: 1_000n, pay, get, tolerance: 100n });
  const sent = answered(query, { receipt }).outcome?.calls(600)[0] as CoinTransfer;
  return { ...sent, memo: JSON.parse(sent.memo ?? "") };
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
  const receipt = { offer: { asset: usdm.id, amount: "1000" }, ask: { asset: usdc.id, amount: "900" } };
  expect(transferFor({ way: "sell", owner, receiver: "orbit1me" }, receipt)).toMatchObject({
    coin: { denom: voucher(real.there, "uusdm") },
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
