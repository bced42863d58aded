import { type Asset, type GatewayQuote, Network, type Querier } from "mars-sdk";
import { expect, test } from "vitest";
import { fileOf, foreignAssets } from "../chain/reach";
import { readAddress } from "../features/forms/form-address";
import { labelOf, localOf } from "../money/located";
import { file, withCoins } from "../test/network";
import { voucher } from "./channels";
import { acrossChains, orderCalls } from "./gateway";
import { isRequoted } from "./requote";

const end = (number: number) => ({ port: "transfer", channel: `channel-${number}` });
const [impostor, real] = [
  { here: end(0), there: end(5) },
  { here: end(1), there: end(8) },
];
const orbit = { ...file, chain_id: "orbit-1", chain_name: "orbit", mars: { contracts: {} } };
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

const foreign = foreignAssets(network, chains);
const [farUsdc = expect.unreachable(), farUsdm = expect.unreachable()] = foreign;

const owner = `mars1${"p".repeat(38)}`;
const addresses = { owner, receiver: "orbit1me" };
const typed = (pay: Asset, get: Asset) =>
  ({ side: "pay", amount: 1_000n, pay, get, tolerance: 100n }) as const;

/** The outcome of 1,000 units, given a quote of the package. */
function outcomeFor(pay: Asset, get: Asset, given: Partial<GatewayQuote>, direct?: object) {
  const gets = [{ asset: localOf(get), amount: 990n }];
  const pays = { asset: localOf(pay), amount: 1_000n };
  const values = {
    paysValue: 1_000n,
    getsValue: 990n,
    unpriced: [],
    stale: [],
    atRisk: 0n,
    warnings: [],
    loss: given.distance ?? 0n,
  };
  const quote = { pays, gets, minReceived: gets, route: [], forfeits: [], ...values, ...given };
  const quotes = { best: quote, quotes: [quote], unavailable: [], direct: direct && { ...quote, ...direct } };
  return acrossChains(network, { pay, get, addresses }).read(quotes, typed(pay, get))[0]?.outcome;
}

const mint = { way: "mint", action: { mint: { min_out: "990" } } } as const;
const exit = { way: "exit", action: { exit: { asset: usdc.id, min_out: "990" } } } as const;
const forward = { receiver: "orbit1me", channel: "channel-1", timeout: 1_800 };
const memoOf = (mars: object) => JSON.stringify({ dest_callback: { address: "mars1gateway" }, mars });

test("a chain is offered only with a node, and over the channel of the treasury's USDC", () => {
  expect(foreign.map(labelOf)).toEqual(["USDC on Orbit", "USDM on Orbit"]);
  expect(foreignAssets(network, [{ chainId: "orbit-1", active: true, channels: [impostor] }])).toEqual([]);
  const mars = { ...home.mars, chains: [{ ...orbit, apis: { rpc: [], rest: [] } }] };
  expect(foreignAssets(new Network({ ...network.file, mars }), chains)).toEqual([]);
});

test("a coin has this chain's symbol on its own chain too, and no other coin there has it", () => {
  const symbols: Record<string, string> = { USDC: "USDC.inj", MARS: "USDC" };
  const assets = orbit.assets.map((each) => ({ ...each, symbol: symbols[each.symbol] ?? each.symbol }));
  const listed = new Network({ ...network.file, mars: { ...home.mars, chains: [{ ...orbit, assets }] } });
  const there = new Network(fileOf(listed, foreignAssets(listed, chains), "orbit-1") ?? orbit);
  expect(["uusdc", "umars"].map((denom) => there.assetOfCoin(denom).symbol)).toEqual(["USDC", "umars"]);
});

test("a link names the chain of an asset", () => {
  const assets = [usdm, usdc, ...foreign];
  expect(readAddress("pay=5USDC@orbit-1&get=USDC", assets, assets)).toMatchObject({
    text: "5",
    pay: farUsdc,
    get: usdc,
  });
  expect(readAddress("pay=5USDC@other-1", assets, assets).text).toBe("");
});

test("a mint from another chain is one transfer there", () => {
  expect(outcomeFor(farUsdc, usdm, mint)?.calls(600)).toEqual([
    {
      ...real.there,
      coin: { denom: "uusdc", amount: "1000" },
      receiver: "mars1gateway",
      timeout: 2_400,
      memo: memoOf({ action: mint.action, deadline: 2_400, owner }),
    },
  ]);
});

test("an order is reviewed again if its way changes, even at the same price", () => {
  const by = (way: "mint" | "swap") => outcomeFor(farUsdc, usdm, { way }) ?? expect.unreachable();
  expect(isRequoted(by("mint"), by("mint"))).toBe(false);
  expect(isRequoted(by("mint"), by("swap"))).toBe(true);
});

test("an exit is forwarded, whichever chain has the USDM", () => {
  const order = { action: exit.action, deadline: 2_400, owner, forward };
  expect(outcomeFor(farUsdm, farUsdc, exit)?.calls(600)).toMatchObject([
    { coin: { denom: voucher(real.there, "uusdm") }, memo: memoOf(order) },
  ]);
  expect(outcomeFor(usdm, farUsdc, exit)?.calls(600)).toEqual([
    { contract: "mars1gateway", msg: { order }, funds: [{ denom: "uusdm", amount: "1000" }] },
  ]);
});

test("what an exit forfeits is named, and so is a better price on this chain", () => {
  expect(outcomeFor(farUsdm, farUsdc, exit)?.warning).toBeUndefined();
  const forfeits = [{ asset: network.asset("BTC"), amount: 7n }];
  expect(outcomeFor(farUsdm, farUsdc, { ...exit, forfeits })?.warning?.text).toContain(
    "forfeit 0.00000007 BTC",
  );
  const better = { way: "exit", gets: [{ asset: usdc, amount: 999n }], getsValue: 999n };
  expect(outcomeFor(farUsdm, farUsdc, { way: "swap" }, better)?.warning?.text).toContain(
    "An exit on Mars Test pays more: 0.000999 USDC",
  );
});

test("a forfeit must be confirmed if the exit loses more than 0.5%", () => {
  const forfeits = [{ asset: network.asset("BTC"), amount: 7n }];
  const warning = (distance: bigint) =>
    outcomeFor(farUsdm, farUsdc, { ...exit, forfeits, distance })?.warning;
  expect(warning(50n)?.severe).toBe(false);
  expect(warning(51n)).toMatchObject({ severe: true, losses: { forfeit: 51n } });
});

test.each([
  [farUsdc, usdc, real.there, "uusdc"],
  [usdm, farUsdm, real.here, "uusdm"],
])("an asset that only changes its chain needs no gateway: %#", (pay, get, end, denom) => {
  const [preview] = acrossChains(network, { pay, get, addresses }).read(1_000n, typed(pay, get));
  expect(preview?.outcome?.calls(600)).toEqual([
    { ...end, coin: { denom, amount: "1000" }, receiver: "orbit1me", timeout: 2_400 },
  ]);
});

test("what takes two steps says so", async () => {
  const chain: Querier = { query: () => Promise.reject(new Error("no query is needed")) };
  const [pay, get] = [farUsdc, network.asset("XMS")];
  const quote = acrossChains(network, { pay, get, addresses }).quote(chain, network, typed(pay, get));
  await expect(quote).rejects.toThrow("First get USDC on Mars Test");
});

test("an owner on the wrong chain is refused", () => {
  const calls = orderCalls(
    network,
    { asset: farUsdc, amount: 1n },
    mint.action,
    owner.replace("mars", "orbit"),
  );
  expect(() => calls(600)).toThrow("is not an account on mars-test-1");
});

test("an order to mint at a fixed price demands the amount that it shows", () => {
  const quote = { ...mint, action: { mint: { min_out: "985" } }, fixed: [usdc] };
  expect(outcomeFor(farUsdc, usdm, quote)?.calls(100)).toMatchObject([
    { memo: expect.stringContaining('"min_out":"990"') },
  ]);
});
