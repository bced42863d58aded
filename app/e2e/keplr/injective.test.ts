// The app and Keplr sign for Injective, and Injective's own package must arrive at the same bytes. Its node and the
// channel to it are mocks.

import "./loopback";

import {
  CosmosTxV1Beta1TxPb,
  createTransaction,
  getEthereumAddress,
  PrivateKey,
  MsgTransfer as TheirTransfer,
} from "@injectivelabs/sdk-ts";
import { BaseAccount } from "cosmjs-types/cosmos/auth/v1beta1/auth";
import { QueryBalanceRequest } from "cosmjs-types/cosmos/bank/v1beta1/query";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { Tx } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgTransfer } from "cosmjs-types/ibc/applications/transfer/v1/tx";
import type { NetworkFile } from "mars-sdk";
import { fromBase64, toBase64 } from "mars-sdk/wire";
import type { Page } from "playwright-core";
import { beforeAll, expect, test, vi } from "vitest";
import published from "../../../packages/marsd/assets/accounts?raw";
import { channel, clientOf, message } from "../../../sdk/test/protobuf";
import { addressOn } from "../../src/actions/addresses";
import { voucher } from "../../src/actions/channels";
import { press, sees, sign, type } from "../act";
import { WAIT_LIMIT } from "../limits";
import { answer } from "../orbit";
import { inspectScreen } from "../screen";
import { staged } from "../stage";
import { type Extension, openKeplr } from "./extension";

const stage = staged();
const mnemonic = /^mnemonic (.+)/m.exec(published)?.[1] ?? "";
const key = PrivateKey.fromMnemonic(mnemonic);
const DENOM = `erc20:0x${"aB".repeat(20)}`;
const coin = (base: string, symbol: string, exponent: number) => ({
  base,
  symbol,
  name: symbol,
  display: symbol,
  denom_units: [
    { denom: base, exponent: 0 },
    { denom: symbol, exponent },
  ],
});

beforeAll(async () => {
  const { chain } = stage();
  const file = await chain.network();
  const node = [{ address: `${chain.rpc}/injective` }];
  const injective: NetworkFile = {
    chain_id: "injective-1",
    chain_name: "injective",
    bech32_prefix: "inj",
    slip44: 60,
    key_algos: ["ethsecp256k1"],
    extra_codecs: ["injective"],
    fees: { fee_tokens: [{ denom: "inj", average_gas_price: 160_000_000 }] },
    apis: { rpc: node, rest: node },
    assets: [coin("inj", "INJ", 18), coin(DENOM, "USDX.inj", 6)],
    mars: { contracts: {} },
  };
  const arrived = coin(voucher({ port: "transfer", channel: "channel-0" }, DENOM), "USDX", 6);
  await chain.writeNetwork({
    ...file,
    assets: [...file.assets, arrived],
    mars: { ...file.mars, chains: [injective] },
  });
});

type Request = { id: number; method: string; params: Record<string, string> };
const found = (bytes: Uint8Array | undefined) =>
  bytes && { response: { height: "5", value: toBase64(bytes) } };

/** Answers as Injective's node, and collects what is broadcast. */
async function mockInjective(page: Page, sent: string[]): Promise<void> {
  const { rpc } = stage().chain;
  const base = {
    address: key.toBech32(),
    pubKey: key.toPublicKey().toAny(),
    accountNumber: 77n,
    sequence: 3n,
  };
  const account = message([1, BaseAccount.encode(base).finish()], [2, new Uint8Array(32)]);
  const here: Record<string, Uint8Array> = {
    Channels: message([1, channel("transfer/channel-0", "transfer/channel-9")]),
    ChannelClientState: clientOf("injective-1"),
    ClientStatus: message([1, "Active"]),
  };
  const held: Record<string, bigint> = { inj: 10n ** 18n, [DENOM]: 250_000_000n };
  const coin = (denom: string): [number, Uint8Array] => [1, message([1, denom], [2, `${held[denom] ?? 0}`])];
  const there: Record<string, Uint8Array> = {
    Account: message([1, message([1, "/injective.types.v1beta1.EthAccount"], [2, account])]),
    AllBalances: message(...Object.keys(held).map(coin)),
    Simulate: message([1, message([2, 150_000])]),
  };
  const methods: Record<string, (params: Request["params"]) => unknown> = {
    status: () => ({
      node_info: { network: "injective-1" },
      sync_info: { latest_block_height: "5", latest_block_time: new Date().toISOString() },
    }),
    abci_query: ({ path = "", data = "" }) =>
      path.endsWith("/Balance")
        ? found(message(coin(QueryBalanceRequest.decode(Buffer.from(data, "hex")).denom)))
        : (found(there[path.split("/")[2] ?? ""]) ?? { response: { code: 6 } }),
    broadcast_tx_sync: ({ tx = "" }) => sent.push(tx) && { code: 0 },
    tx_search: () => ({ txs: [] }),
  };
  const reply = ({ id, method, params }: Request) => ({ id, result: methods[method]?.(params) ?? {} });
  await answer(page, rpc, ({ params: { path = "" } }) => found(here[path.split("/")[2] ?? ""]));
  await page.route(`${rpc}/injective`, (route) => {
    const body: Request | Request[] = route.request().postDataJSON();
    return route.fulfill({ json: Array.isArray(body) ? body.map(reply) : reply(body) });
  });
}

const openDeposit = (keplr: Extension, sent: string[] = []) =>
  stage().open("/mint?pay=100USDX@injective-1&get=USDX", {
    wallet: (page) => keplr.install(page).then(() => mockInjective(page, sent)),
  });

test("a transfer has the bytes that Injective's package signs, and goes to an address that the wallet owns", async () => {
  const sent: string[] = [];
  const page = await openDeposit(await openKeplr(mnemonic), sent);
  await sees(page, "Balance 250");
  await sign(page, "Send 100 USDX");
  const ours = await vi.waitUntil(() => sent[0], { timeout: WAIT_LIMIT });

  // The app chooses the fee and the timeouts. Everything else is stated here.
  const { body, authInfo } = Tx.decode(fromBase64(ours));
  const { timeoutTimestamp } = MsgTransfer.decode(body?.messages[0]?.value ?? new Uint8Array());
  const receiver = await stage().chain.addressOf("minter");
  expect(receiver).not.toBe(addressOn("mars", key.toBech32()));
  const { txRaw, signBytes } = createTransaction({
    timeoutHeight: Number(body?.timeoutHeight),
    message: TheirTransfer.fromJSON({
      port: "transfer",
      channelId: "channel-9",
      amount: { denom: DENOM, amount: "100000000" },
      sender: key.toBech32(),
      receiver,
      timeout: Number(timeoutTimestamp),
      height: { revisionHeight: 0, revisionNumber: 0 },
    }),
    fee: { amount: authInfo?.fee?.amount ?? [], gas: `${authInfo?.fee?.gasLimit}` },
    pubKey: key.toPublicKey().toBase64(),
    accountNumber: 77,
    sequence: 3,
    chainId: "injective-1",
  });
  const theirs = CosmosTxV1Beta1TxPb.TxRaw.toBinary({ ...txRaw, signatures: [await key.sign(signBytes)] });
  expect(ours).toBe(toBase64(theirs));
});

test("the first page leads to the balance there, and all of it is sent with a memo", async () => {
  const sent: string[] = [];
  const keplr = await openKeplr(mnemonic);
  const page = await stage().open("/", {
    wallet: (page) => keplr.install(page).then(() => mockInjective(page, sent)),
  });
  await page.getByRole("link", { name: "Connect to Injective" }).click();
  const here = await stage().chain.addressOf("guardian");
  await type(page, "To an address on Injective", here);
  await sees(page, "This is not an address on Injective. To send to it, choose an asset on Mars");
  await type(page, "To an address on Injective", "0x5aaeb6053F3E94C9b9A09f33669435E7Ef1BeAed");
  await sees(page, "This is not an address on Injective. It has a typo.");
  await type(page, "To an address on Injective", getEthereumAddress(addressOn("inj", here)));
  await sees(page, addressOn("inj", here));
  await press(page, "Use this address");
  await type(page, "Memo (optional, public)", "104729");
  await press(page, "Max");
  await sign(page, "Send 250 USDX");
  const { body, authInfo } = Tx.decode(
    fromBase64(await vi.waitUntil(() => sent[0], { timeout: WAIT_LIMIT })),
  );
  expect(body?.memo).toBe("104729");
  expect(authInfo?.signerInfos[0]?.publicKey?.typeUrl).toBe(key.toPublicKey().toAny().typeUrl);
  expect(body?.messages.map(({ value }) => MsgSend.decode(value))).toEqual([
    {
      fromAddress: key.toBech32(),
      toAddress: addressOn("inj", here),
      amount: [{ denom: DENOM, amount: "250000000" }],
    },
  ]);
  await page.getByRole("link", { name: "Portfolio" }).click();
  await sees(page, "USDX on Injective250 USDX");
});

test("the account is shown in both forms, and the coin has one name on every form", async () => {
  const keplr = await openKeplr(mnemonic);
  const page = await stage().open("/transfer?way=back", {
    wallet: (page) => keplr.install(page).then(() => mockInjective(page, [])),
    width: 360,
  });
  await type(page, "You send", "5", "USDX");
  await sees(page, "Send 5 USDX");
  // Only USDC has a route with CCTP.
  const file = JSON.stringify(await stage().chain.network());
  const json = JSON.parse(file.replaceAll('"USDC"', '"OLD"').replaceAll('"USDX"', '"USDC"'));
  await page.route("**/network.json", (route) => route.fulfill({ json }));
  await page.goto(stage().url);
  await press(page, "Add funds");
  await press(page, "Your address on Injective");
  await sees(page, key.toBech32());
  await sees(page, new RegExp(`^${key.toHex()}$`, "i"));
  await inspectScreen(page, "both-forms");
});

test("a Ledger is refused, with what to do instead", async () => {
  const page = await openDeposit(await openKeplr(mnemonic, { ledger: true }));
  await sees(page, "This app cannot sign with a Ledger on Injective. Use your wallet's own IBC transfer");
  expect(await page.getByRole("button", { name: /^Send/ }).count()).toBe(0);
});
