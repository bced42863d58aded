// Every action on the demo. Its Max is accepted, and its receipt lists what the chain did to the balances.

import { type Asset, balance, Network, parseUnits, Rpc, runQuery } from "mars-sdk";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { press, sees } from "../act";
import { stillDemo } from "../demo";

let started: Awaited<ReturnType<typeof stillDemo>>;
let network: Network;
let rpc: Rpc;
let assets: Asset[];
let snapshot: object;

beforeAll(async () => {
  started = await stillDemo();
  network = new Network(await started.demo.chain.network());
  rpc = new Rpc(network.rpcs);
  const { pools } = (await runQuery(rpc, network.query("swap", { pools: {} }))).value;
  const shares = pools.map(({ lp_token }) => ({
    ...network.assetOf({ cw20: lp_token }),
    symbol: "LP",
    decimals: 6,
  }));
  assets = [...network.assets, ...shares];
  snapshot = await rpc.call("dev_snapshot");
});
afterEach(async () => {
  await started.demo.closePages();
  await rpc.call("dev_revert", snapshot);
  snapshot = await rpc.call("dev_snapshot");
});
afterAll(() => started?.demo.end());

type Step = string | RegExp | ((page: Page) => Promise<unknown>);

async function max(page: Page): Promise<void> {
  const sheet = page.getByRole("dialog");
  const within = (await sheet.count()) > 0 ? sheet : page.locator("main form");
  await within.getByRole("button", { name: "Max", exact: true }).click();
  // Only the price limit may stand in the way, and consent lifts it.
  const [submit, consent] = [within.locator("[type=submit]"), within.getByLabel(/anyway$/)];
  await expect
    .poll(async () => {
      if ((await consent.count()) > 0) await consent.check();
      return (await submit.isEnabled()) || within.innerText();
    })
    .toBe(true);
  await submit.click();
}

const first = (name: string | RegExp) => (page: Page) =>
  page.getByRole("button", { name, exact: true }).first().click();

/** The name, the account, the path, and the steps up to the review. A text is a button. */
const ACTIONS: [string, string, string, ...Step[]][] = [
  ["mint", "minter", "/mint?way=mint&pay=USDC", max],
  ["mint with BTC", "minter", "/mint?way=mint&pay=BTC", max],
  ["cash out", "minter", "/swap?way=exit", max],
  ["redeem", "minter", "/swap?way=redeem", max],
  ["swap", "minter", "/swap?pay=USDM&get=XMS&way=swap", max],
  ["send USDM", "minter", "/send?pay=USDM&to=FRIEND", max],
  ["send the fee coin", "minter", "/send?pay=MARS&to=FRIEND", max],
  ["provide and stake both assets", "minter", "/pools/2?pay=USDC", max],
  ["provide one asset", "minter", "/pools/2?assets=one&pay=USDM&stake=no", max],
  ["withdraw both assets", "minter", "/pools/2?way=withdraw", max],
  ["withdraw one asset", "minter", "/pools/2?way=withdraw&assets=one", max],
  ["unstake LP tokens", "minter", "/pools/2?way=farm&farm=unstake", max],
  [
    "stake LP tokens",
    "minter",
    "/pools/2?way=farm&farm=unstake",
    max,
    "Confirm",
    (page) => sees(page, "Fee paid"),
    "Stake",
    max,
  ],
  ["collect for liquidity", "minter", "/pools/2?way=farm", /^Collect/],
  ["claim for trades", "minter", "/rewards", /^Claim/],
  ["stake", "minter", "/stake", max],
  ["unstake", "minter", "/stake?way=unstake", max],
  ["claim for staking", "minter", "/stake", "Claim rewards"],
  ["stake the rewards", "minter", "/stake", "Stake rewards"],
  ["stake again", "deployer", "/stake", "Stake again"],
  ["claim from vesting", "minter", "/vesting", /^Claim/],
  ["claim from the sale", "trader", "/sale", "Claim"],
  ["claim an airdrop", "minter", "/airdrops", /^Claim/],
  ["borrow", "minter", "/notes", max],
  ["lend", "minter", "/notes?way=lend", max],
  ["provide for loans", "minter", "/notes?way=provide", max],
  ["sell notes", "minter", "/notes", first("Sell"), max],
  ["withdraw from loans", "deployer", "/notes", first("Withdraw"), max],
  ["repay", "trader", "/notes", first("Repay"), /^Repay all for/],
  ["repay with Max", "trader", "/notes", first("Repay"), max],
  ["add collateral", "trader", "/notes", first("Add collateral"), max],
  ["withdraw collateral", "trader", "/notes", first("Withdraw collateral"), max],
  ["extend", "trader", "/notes", first("Extend"), /^Extend to/],
  [
    "buy an item",
    "minter",
    "/membership",
    (page) =>
      page.getByRole("listitem").filter({ hasText: "Towel" }).getByRole("button", { name: "Buy" }).click(),
  ],
  [
    "vote",
    "minter",
    "/dao",
    (page) => page.getByRole("link", { name: /Raise the base rate/ }).click(),
    "For",
  ],
  ["pay an invoice", "minter", "INVOICE", /^Pay 12/],
  ["refund", "staker", "/till", /^Add this device/, first("Refund"), max],
];

/** Base units by symbol, of a text such as "+1,000.50 USDM and −2 XMS". */
function amountsIn(text: string): [string, bigint][] {
  return [...text.matchAll(/(−?)([\d,.]+) (\w+)/g)].map(([, minus, number = "", symbol = ""]) => {
    const units = parseUnits(
      number.replaceAll(",", ""),
      assets.find((each) => each.symbol === symbol)?.decimals ?? 0,
    );
    return [symbol, minus ? -units : units];
  });
}

function netOf(amounts: [string, bigint][]): Record<string, bigint> {
  const net = new Map<string, bigint>();
  for (const [symbol, amount] of amounts) net.set(symbol, (net.get(symbol) ?? 0n) + amount);
  return Object.fromEntries([...net].filter(([, amount]) => amount !== 0n));
}

test.each(ACTIONS)("%s", async (_, account, path, ...steps) => {
  const { demo, invoice } = started;
  const address = await demo.chain.addressOf(account);
  const balances = (sign: bigint) =>
    Promise.all(
      assets.map(async (asset): Promise<[string, bigint]> => {
        const { value } = await runQuery(rpc, balance(address, asset));
        return [asset.symbol, sign * value];
      }),
    );
  const link = path.replace("INVOICE", invoice).replace("FRIEND", await demo.chain.addressOf("voter"));
  const page = await demo.open(link, { wallet: { account } });
  for (const step of steps) await (typeof step === "function" ? step(page) : press(page, step));
  await page.getByRole("button", { name: "Confirm", exact: true, disabled: false }).waitFor();
  const before = await balances(-1n);
  await press(page, "Confirm");
  if (path === "INVOICE") {
    // An invoice's page shows the shop's receipt.
    await sees(page, /^Paid on/);
    await page.goto(`${demo.url}/activity`);
    await page.locator("main a[href^='/tx/']").first().click();
  }
  await sees(page, "Fee paid");

  const receipt = page.locator("dl").filter({ hasText: "Fee paid" }).last();
  const row = async (name: string) =>
    amountsIn((await receipt.locator("> div", { hasText: name }).allTextContents()).join());
  // The receipt of an earlier step may still be on the page. Every transaction has a fee, so none agrees by accident.
  const unexplained = async () => {
    const told = (await row("Balance change")).map(([symbol, amount]): [string, bigint] => [symbol, -amount]);
    const fee = await row("Fee paid");
    return fee.length > 0 && netOf([...before, ...(await balances(1n)), ...told, ...fee]);
  };
  await expect.poll(unexplained).toEqual({});
  expect(demo.faults.splice(0)).toEqual([]);
});
