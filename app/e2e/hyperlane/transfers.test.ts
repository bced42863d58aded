// USDM to Ethereum and back. The tests share their chains, and each has its own account on Ethereum.

import { readFile } from "node:fs/promises";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import * as hyperlane from "mars-sdk/hyperlane";
import { Sender } from "mars-sdk/signing";
import type { Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";

import { violations } from "../accessibility";
import { pick, press, sees, sign, type } from "../act";
import { repository } from "../processes";
import { Stage } from "../stage";
import { APP, Dev } from "./dev";
import { MetaMask } from "./metamask";

const USDM = 1_000_000n;

let dev: Dev;
let stage: Stage<Dev>;
let me: Sender;
let token: hyperlane.EvmToken;
let accounts: string[];
const provider: hyperlane.EvmProvider = {
  request: ({ method, params }) => dev.anvil(method, ...(params as unknown[])),
};

beforeAll(async () => {
  dev = await Dev.start();
  stage = await Stage.of(dev, APP);
  const { mars } = dev;
  const published = await readFile(`${repository}packages/marsd/assets/accounts`, "utf8");
  const mnemonic = /^mnemonic (.*)/m.exec(published)?.[1] ?? "";
  me = await Sender.of(mars, await DirectSecp256k1HdWallet.fromMnemonic(mnemonic, { prefix: "mars" }));
  await me.send(await mars.mint("130000 USDC"));
  token = new hyperlane.EvmToken(
    provider,
    mars.network,
    await hyperlane.remoteRoute(mars, mars.network, "ethereum"),
  );
  accounts = await dev.anvil("eth_accounts");
});

afterEach(async () => {
  await stage.closePages();
  await dev.anvil("evm_setIntervalMining", 1);
  expect(stage.faults.splice(0)).toEqual([]);
});

afterAll(() => stage?.end() ?? dev?.stop());

const newAccount = (): string => accounts.pop() ?? expect.unreachable("anvil has no more accounts");
const atHome = async (): Promise<bigint> => (await dev.mars.balance(me.address, "USDM")).amount;

async function fund(recipient: string, amount: string): Promise<string> {
  const { mars } = dev;
  const { events } = await me.send(
    await hyperlane.quoteSend(mars, mars.network, { chain: "ethereum", recipient, amount }),
  );
  for (const { id } of hyperlane.sentMessages(mars.network, events))
    await expect.poll(() => token.delivered(id)).toBe(true);
  return recipient;
}

async function open(path: string, account: string): Promise<[Page, MetaMask]> {
  const wallet = new MetaMask(dev, account);
  const page = await stage.open(path);
  await wallet.install(page);
  await page.reload();
  return [page, wallet];
}

async function openDeposit(account: string, amount: string): Promise<[Page, MetaMask]> {
  const [page, wallet] = await open("/transfer?chain=ethereum&way=back", account);
  await press(page, "Connect MetaMask");
  await type(page, "You send", amount);
  return [page, wallet];
}

async function checkLayout(page: Page): Promise<void> {
  for (const width of [360, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
  }
  expect(await violations(page)).toEqual([]);
}

test("USDM goes to Ethereum and returns, across reloads", async () => {
  const [page, { account }] = await open("/mint", newAccount());
  await pick(page, "You get", "USDM on Ethereum");
  await type(page, "You send", "50001");
  await type(page, "To an address on Ethereum", "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD");
  await sees(page, "wrong checksum");
  await type(page, "To an address on Ethereum", account);
  await sees(page, "Only 50,000.00 USDM can be transferred right now.");
  await type(page, "You send", "100");
  await press(page, "Send 100 USDM");
  await sees(page, "100.5 USDM");
  await dev.holding(async () => {
    await press(page, "Confirm");
    await sees(page, "You sent 100 USDM over Hyperlane");
    await page.reload();
    await sees(page, "Connect a wallet on Ethereum to see whether it has arrived.");
    await press(page, "Connect MetaMask");
    await sees(page, "On its way");
  });
  await sees(page, "100 USDM arrived on Ethereum");
  expect(await token.balance(account)).toBe(100n * USDM);
  await type(page, "You send", "5");
  await sees(page, "Transfer fee");
  await checkLayout(page);

  const before = await atHome();
  await press(page, "Deposit");
  await type(page, "You send", "40");
  await page.getByLabel("To an address on Mars").fill(dev.mars.network.address("treasury"));
  await sees(page, "This is not a personal account.");
  await press(page, "Use my address");
  await dev.holding(async () => {
    await sign(page, "Send 40 USDM");
    await sees(page, "On its way");
    await page.reload();
    await sees(page, "On its way");
  });
  await sees(page, "40 USDM arrived on Mars");
  expect([await token.balance(account), await atHome()]).toEqual([60n * USDM, before + 40n * USDM]);
  await checkLayout(page);
});

test("another chain, another account and a refusal burn nothing", async () => {
  const account = await fund(newAccount(), "10 USDM");
  const [page, wallet] = await openDeposit(account, "10");
  const duringReview = async (change: () => Promise<void>) => {
    await press(page, "Send 10 USDM");
    await sees(page, "Delivery fee");
    await sees(page, "There are no refunds.");
    await change();
    await press(page, "Confirm");
  };
  await duringReview(() => wallet.selectChain(1));
  await sees(page, "Your wallet is not on Ethereum.");
  await press(page, "Switch MetaMask to Ethereum");
  await duringReview(() => wallet.selectAccount(newAccount()));
  await sees(page, "Your wallet has switched to another account.");
  await sees(page, "You have 0 USDM.");
  expect(wallet.asked).toEqual([]);

  await wallet.selectAccount(account);
  wallet.user = "declines";
  await sign(page, "Send 10 USDM");
  await sees(page, "You declined in the wallet.");
  expect(await page.getByText("Your transfers").count()).toBe(0);
  expect(await token.balance(account)).toBe(10n * USDM);
});

test("a return that is confirmed only after a reload is found", async () => {
  const [page, wallet] = await openDeposit(await fund(newAccount(), "10 USDM"), "7");
  await sees(page, "Balance 10");
  wallet.user = "hesitates";
  await sign(page, "Send 7 USDM");
  await expect.poll(() => wallet.asked).toHaveLength(1);
  await page.reload();
  await sees(page, "Your wallet has reported no transaction.");
  await dev.anvil("eth_sendTransaction", wallet.asked[0]);
  await sees(page, "7 USDM arrived on Mars");
});

test("a transaction is followed when it is cancelled, reverts or is sped up", async () => {
  const account = await fund(newAccount(), "10 USDM");
  const [page, wallet] = await openDeposit(account, "");
  await dev.anvil("evm_setAutomine", false);
  await dev.anvil("evm_setIntervalMining", 0);
  const send = async (nonce: number) => {
    await type(page, "You send", "3");
    await sign(page, "Send 3 USDM");
    await sees(page, "Waiting for a block on Ethereum");
    await expect
      .poll(() => page.evaluate(() => Object.values(localStorage).join()))
      .toContain(`"nonce":${nonce}`);
  };
  const replace = async (nonce: number, transaction: object | undefined) => {
    const price = `0x${(10n ** 12n).toString(16)}`;
    await dev.anvil("eth_sendTransaction", {
      ...transaction,
      nonce: `0x${nonce}`,
      gas: "0xf0000",
      maxFeePerGas: price,
      maxPriorityFeePerGas: price,
    });
    await dev.anvil("evm_mine");
  };

  await send(0);
  await replace(0, { from: account, to: account });
  await sees(page, "Cancelled or replaced");

  await send(1);
  // For one block, the token rejects every call.
  const code = await dev.anvil("eth_getCode", dev.ethereum.token, "latest");
  await dev.anvil("anvil_setCode", dev.ethereum.token, "0x60006000fd");
  await dev.anvil("evm_mine");
  await dev.anvil("anvil_setCode", dev.ethereum.token, code);
  await sees(page, "Failed on Ethereum");

  await send(2);
  await replace(2, wallet.asked[2]);
  await page.reload();
  await sees(page, "3 USDM arrived on Mars");
  expect(await page.locator(".journey b").allInnerTexts()).toEqual([
    expect.stringContaining("arrived"),
    "Failed on Ethereum",
    "Cancelled or replaced",
  ]);
  expect(await token.balance(account)).toBe(7n * USDM);
});

test("the code in the integrator's guide sends and returns", async () => {
  const guide = await readFile(`${repository}docs/guides/integrate.md`, "utf8");
  const section = /## To Ethereum and back\n(.*?)\n## /s.exec(guide)?.[1] ?? "";
  const [send, back] = Array.from(
    section.matchAll(/```ts\nimport (\{.*?\}) from "mars-sdk\/hyperlane";(.*?)```/gs),
    ([, names, body]) =>
      new Function(names ?? "", "{ mars, me, provider, account }", `return (async () => {${body}})()`),
  );
  const given = { mars: dev.mars, me, provider, account: newAccount() };
  await send?.(hyperlane, given);
  await expect.poll(() => token.balance(given.account)).toBe(25n * USDM);
  const before = await atHome();
  await back?.(hyperlane, given);
  await expect.poll(atHome).toBe(before + 10n * USDM);
});

test("a large return arrives in installments, and a pause needs consent", async () => {
  const account = newAccount();
  for (const amount of ["26000 USDM", "50000 USDM", "50000 USDM"]) {
    await fund(account, amount);
    await dev.skipDay();
  }
  const before = await atHome();
  const [page] = await openDeposit(account, "125000");
  await sees(page, "The daily limit allows 100,000 USDM now.");
  await sees(page, "In 6 hours or more");
  await sign(page, "Send 125,000 USDM");
  await sees(page, /100,[\d.]+ USDM paid so far/);
  await page.reload();
  await sees(page, "The daily limit delays it by");
  expect(await page.getByText("arrived on").count()).toBe(0);
  await dev.skipDay();
  await sees(page, "125,000 USDM arrived on Mars");
  expect(await atHome()).toBe(before + 125_000n * USDM);

  const pause = JSON.stringify({ pause: { switch: { home: dev.ethereum.domain } } });
  await dev.marsd("tx", "wasm", "execute", "hyperlane", pause, "--from", "guardian", "--yes");
  await sees(page, "deposits from Ethereum");
  await type(page, "You send", "1");
  await press(page, "Send 1 USDM");
  await page.getByRole("dialog").getByText("Deposits over this route are paused.").waitFor();
  expect(await page.getByRole("button", { name: "Confirm" }).isDisabled()).toBe(true);
  await checkLayout(page);
  await page.getByLabel("Continue anyway").check();
  await press(page, "Confirm");
  await sees(page, "On its way Paused at the moment.");
});
