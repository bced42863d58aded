import { type ConnectedChain, Network } from "mars-sdk";
import type { LaneResponse } from "mars-sdk/schema/bridge";
import { decodeMessage } from "mars-sdk/wire";
import { expect, test } from "vitest";

import { answered, file, network, withCoins } from "../test/network";
import { addressOn, isAddressOf, prefixOf, sharesAddresses } from "./addresses";
import { voucher } from "./channels";
import type { Preview } from "./exchange";
import { laneLimit, returnable, sendable, transfer } from "./transfer";

const chain: ConnectedChain = {
  chainId: "orbit-1",
  active: true,
  channels: [
    {
      here: { port: "wasm.mars1bridge", channel: "channel-0" },
      there: { port: "transfer", channel: "channel-7" },
    },
    { here: { port: "transfer", channel: "channel-1" }, there: { port: "transfer", channel: "channel-8" } },
  ],
};
const bucket = (level: string, capacity: string) => ({ level, capacity, updated: 0 }) as LaneResponse["out"];
const lane: LaneResponse = {
  channel: "channel-0",
  token: "mars1usdm",
  outstanding: "0",
  out: bucket("5000000", "9000000"),
  home: bucket("7000000", "9000000"),
  home_floor: "9000000",
};
const orbit = new Network({
  ...file,
  chain_id: "orbit-1",
  bech32_prefix: "orbit",
  assets: [
    {
      base: "uorbit",
      symbol: "ORBIT",
      name: "Orbit",
      denom_units: [
        { denom: "uorbit", exponent: 0 },
        { denom: "orbit", exponent: 6 },
      ],
    },
  ],
  mars: { contracts: {} },
});
const terms = { to: "orbit-1", sender: "mars1you", receiver: "orbit1you", now: 1_000 };

test("the coin that stands for an asset has the name that ibc-go gives it", () => {
  // ATOM on Osmosis.
  const atom = voucher({ port: "transfer", channel: "channel-0" }, "uatom");
  expect(atom).toBe("ibc/27394FB092D2ECCD56123C74F36E4C1F926001CEADA9CA97EA622B25F41E5EB2");
});

test("listed tokens take the bridge, and coins the transfer module", () => {
  const there = sendable(network, chain, [lane], orbit).map(({ asset, channel }) => [
    asset.symbol,
    channel.here.channel,
  ]);
  expect(there).toEqual([
    ["USDM", "channel-0"],
    ["MARS", "channel-1"],
    ["USDC", "channel-1"],
    ["BTC", "channel-1"],
    ["ORBIT", "channel-1"],
  ]);
});

test("on the other chain the same assets have the names that they got there, and its own coins their own", () => {
  const back = returnable(network, chain, [lane], orbit);
  expect(back.map(({ asset }) => [asset.symbol, asset.id])).toEqual([
    ["USDM", { native: voucher({ port: "transfer", channel: "channel-7" }, "cw20:mars1usdm") }],
    ["MARS", { native: voucher({ port: "transfer", channel: "channel-8" }, "umars") }],
    ["USDC", { native: voucher({ port: "transfer", channel: "channel-8" }, "uusdc") }],
    ["BTC", { native: voucher({ port: "transfer", channel: "channel-8" }, "sats") }],
    ["ORBIT", { native: "uorbit" }],
  ]);
  expect(back[0]?.channel.here).toEqual({ port: "transfer", channel: "channel-7" });
});

function outcome(
  symbol: string,
  amount: bigint,
  limits = [laneLimit(network, lane, "home", [])],
  answer?: unknown,
) {
  const all = sendable(network, chain, [lane], orbit);
  const asset = all.find((each) => each.asset.symbol === symbol)?.asset ?? network.asset("USDM");
  const [query] = transfer(network, all, { ...terms, limits }).previews({
    side: "pay",
    amount,
    pay: asset,
    get: asset,
    tolerance: 0n,
  });
  if (query === undefined) throw new Error("there is no preview");
  return (answer === undefined ? query.read(new Uint8Array()) : answered(query, answer)) as Preview;
}

test("coins with the same name on both chains are told apart", () => {
  const twin = new Network({ ...file, chain_id: "orbit-1", mars: { contracts: {} } });
  const symbols = (all: { asset: { symbol: string } }[]) => all.map(({ asset }) => asset.symbol);
  expect(symbols(sendable(network, chain, [], twin))).toContain("USDC.orbit");
  const back = symbols(returnable(network, chain, [], twin));
  expect(back).toContain("USDC.mars");
  expect(new Set(back).size).toBe(back.length);
});

test("a token is sent to the bridge, and a coin by the chain itself", () => {
  const receipt = { amount: "5", timeout: 2_800, left: "0" };
  const token = outcome("USDM", 5n, [], { receipt }).outcome?.calls(0)[0] as {
    contract: string;
    msg: { send: { msg: string } };
  };
  expect(token.contract).toBe("mars1usdm");
  expect(decodeMessage(token.msg.send.msg)).toEqual({ channel: "channel-0", remote_address: "orbit1you" });
  expect(outcome("USDC", 5n).outcome?.calls(0)).toEqual([
    {
      port: "transfer",
      channel: "channel-1",
      coin: { denom: "uusdc", amount: "5" },
      receiver: "orbit1you",
      timeout: 2_800,
    },
  ]);
});

test("what the bridge would refuse is not sent back", () => {
  const all = returnable(network, chain, [lane], orbit);
  const usdm = all[0]?.asset ?? network.asset("USDM");
  const limits = [laneLimit(network, lane, "home", [])];
  const preview = (amount: bigint) => {
    const [query] = transfer(orbit, all, { ...terms, limits }).previews({
      side: "pay",
      amount,
      pay: usdm,
      get: usdm,
      tolerance: 0n,
    });
    return query?.read(new Uint8Array()) as Preview;
  };
  expect(preview(7_000_000n)?.outcome?.label).toBe("Send 7 USDM");
  expect(preview(7_000_001n)?.refusal).toMatchObject({ code: "bridge_limit", limit: "7000000" });
});

test("while a direction is paused, nothing passes", () => {
  const pauses = [{ paused: true, switch: { home: "channel-0" }, state: { guardian_rests_until: 0 } }];
  expect(laneLimit(network, lane, "home", pauses).left).toBe(0n);
  expect(laneLimit(network, lane, "out", pauses).left).toBe(5_000_000n);
});

test("an address is checked, and the same key has one on each chain", () => {
  const here = "mars1y2r2s0t77tggjt9e02kjl4kywsp0gxk0zl0fzk";
  const there = addressOn("orbit", here);
  expect(there).toMatch(/^orbit1y2r2s0t77tggjt9e02kjl4kywsp0gxk0/);
  expect(isAddressOf(there, "orbit")).toBe(true);
  expect(isAddressOf(here, "orbit")).toBe(false);
  expect(isAddressOf(addressOn("osmo", here), prefixOf(network, "noble-1"))).toBe(false);
  expect(isAddressOf(addressOn("noble", here), prefixOf(network, "noble-1"))).toBe(true);
  expect(isAddressOf(here, undefined)).toBe(true);
  expect(isAddressOf(`${there.slice(0, -1)}q`, "orbit")).toBe(false);
});

test("no address is derived for a chain with other keys", () => {
  const cosmos = { slip44: 118, key_algos: ["secp256k1"] };
  expect(sharesAddresses(cosmos, { slip44: 118 })).toBe(true);
  for (const other of [{ slip44: 60 }, { slip44: 118, key_algos: ["ethsecp256k1"] }, {}]) {
    expect(sharesAddresses(cosmos, other)).toBe(false);
    expect(sharesAddresses(other, cosmos)).toBe(false);
    expect(sharesAddresses(other, other)).toBe(false);
  }
});

test("an erc20 denom keeps its colon and its case", () => {
  const denom = "erc20:0xa00C59fF5a080D2b954d0c75e46E22a0c371235a";
  expect(network.assetOf(`native:${denom}`).id).toEqual({ native: denom });
  expect(voucher({ port: "transfer", channel: "channel-0" }, denom)).toBe(
    "ibc/14769705A983F0CFD52C8574DC283FAA69626BD371C18CCD0F60F1714B1790B8",
  );
});

test("a token that the bridge does not carry travels as its coin", () => {
  const home = withCoins();
  const xms = home.asset("XMS");
  const exchange = transfer(home, sendable(home, chain, [lane], orbit), terms);
  const [query] = exchange.previews({ side: "pay", amount: 5n, pay: xms, get: xms, tolerance: 0n });
  expect(query?.read(new Uint8Array()).outcome?.calls(0)).toMatchObject([
    { channel: "channel-1", coin: { denom: "uxms", amount: "5" } },
  ]);
  expect(
    returnable(home, chain, [lane], orbit)
      .slice(0, 2)
      .map(({ asset }) => asset.id),
  ).toEqual([
    { native: voucher({ port: "transfer", channel: "channel-7" }, "cw20:mars1usdm") },
    { native: voucher({ port: "transfer", channel: "channel-8" }, "uxms") },
  ]);
});
