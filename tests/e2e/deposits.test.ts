// The package's scanner finds unusual deposits, and a sweep with a fee granter leaves nothing behind.

import assert from "node:assert/strict";
import { after, test } from "node:test";

import { Secp256k1HdWallet } from "@cosmjs/amino";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { assertIsDeliverTxSuccess } from "@cosmjs/stargate";
import { BasicAllowance } from "cosmjs-types/cosmos/feegrant/v1beta1/feegrant";
import { MsgGrantAllowance } from "cosmjs-types/cosmos/feegrant/v1beta1/tx";
import { type Call, latestBlock, Mars, pay } from "mars-sdk";
import { type Change, grantFees, Scanner } from "mars-sdk/exchange";
import { Sender } from "mars-sdk/signing";

import * as chain from "./chain.ts";
import { unreliableNode } from "./unreliable.ts";

const { mars } = chain;
const { network } = mars;
const { file } = network;
after(chain.disconnect);

const options = { prefix: file.bech32_prefix };
const newAccount = async (on = mars) => Sender.of(on, await DirectSecp256k1HdWallet.generate(12, options));
const [customer, exchange] = [await newAccount(), await newAccount()];
const to = exchange.address;

const held = async (address: string): Promise<bigint> => (await mars.balance(address, "USDM")).amount;
const coins = (amount: number, denom = "uusdm") => [{ denom, amount: String(amount) }];
const token = (msg: object): Call => ({ contract: network.address("usdm"), msg });
const transfer = (amount: number, recipient = to): Call =>
  token({ transfer: { recipient, amount: String(amount) } });

async function changesDuring(scanner: Scanner, action: () => unknown): Promise<Change[]> {
  const before = await latestBlock(mars.rpc);
  await action();
  const until = (await latestBlock(mars.rpc)).height;
  const found: Change[] = [];
  for await (const { changes } of scanner.blocks({ after: before.height, until })) found.push(...changes);
  return found;
}

/** Asserts what the scanner finds during an action, and that the balance agrees. */
async function finds(amounts: bigint[], action: () => unknown): Promise<void> {
  const before = await held(to);
  const found = (await changesDuring(new Scanner(mars, [to]), action)).map(({ amount }) => amount);
  assert.deepEqual(found, amounts);
  const books = found.reduce((sum, amount) => sum + amount, before);
  assert.equal(books, await held(to));
}

const sponsor = await newAccount();
await chain.fund([customer.address], [...coins(3e6, chain.feeDenom), ...coins(200e6, "uusdc")]);
await customer.send([{ to: sponsor.address, coins: coins(500_000, chain.feeDenom) }]);
await customer.send(await mars.mint("100 USDC"));
await customer.send(await mars.swap("10 USDM", "XMS"));
await customer.send([token({ to_coins: { amount: "20000000" } }), { to, coins: coins(1e6, chain.feeDenom) }]);

test("both forms count, in any message and beside other coins", async () => {
  const other = coins(9, "uusdc");
  const mixed = { to: to.toUpperCase(), coins: [...other, ...coins(20)] };
  await finds([321n], () => customer.send([{ to, coins: other }, transfer(1), mixed, transfer(300)]));
});

test("a contract's payout counts", async () => {
  const mint = { recipient: to, min_out: "1", deadline: 4e9 };
  const order = pay(network.address("treasury"), network.amount("5 USDC"), { mint });
  const [quoted] = (await mars.mint("5 USDC")).gets;
  await finds([quoted?.amount ?? 0n], () => customer.send([order]));
});

test("a deposit that is converted on its way counts once", async () => {
  await finds([7n], () => customer.send([token({ to_coins: { amount: "7", recipient: to } })]));
  await finds([8n], () => customer.send([{ ...transfer(8), funds: coins(8) }]));
  await finds([9n], () => customer.send([transfer(9), token({ top_up: { account: to } })]));
});

test("conversions and payments to oneself are no deposits", () =>
  finds([], async () => {
    await exchange.send([{ ...token({ from_coins: {} }), funds: coins(500) }]);
    await customer.send([token({ top_up: { account: to } })]);
    await exchange.send([token({ to_coins: { amount: "5" } }), transfer(3), { to, coins: coins(4) }]);
  }));

test("an allowance counts only when it is drawn", async () => {
  await finds([], () => customer.send([token({ increase_allowance: { spender: to, amount: "6" } })]));
  const transfer_from = { owner: customer.address, recipient: to, amount: "6" };
  await finds([6n], () => exchange.send([token({ transfer_from })]));
});

test("a transaction that fails after its transfers is no deposit", () =>
  finds([], async () => {
    const allowance = { spender: customer.address, amount: "1" };
    await exchange.send([token({ increase_allowance: allowance })]);
    const draw = token({ burn_from: { owner: to, amount: "1" } });
    const sent = customer.send([{ to, coins: coins(50) }, transfer(50), draw], {
      onSigned: async () => void (await exchange.send([token({ decrease_allowance: allowance })])),
    });
    await assert.rejects(sent, { name: "TransactionFailed", message: /message index: 2/ });
  }));

test("the same events from a counterfeit USDM or from XMS are ignored", () =>
  finds([], async () => {
    const client = await chain.connect("minter");
    const setup = { minter: customer.address };
    const fake = await client.instantiate(
      chain.address("minter"),
      chain.contracts.usdm.code_id,
      setup,
      "USDM",
      chain.gasFactor,
    );
    client.disconnect();
    await customer.send([
      { contract: fake.contractAddress, msg: { mint: { recipient: to, amount: "5" } } },
      { ...transfer(5), contract: network.address("xms") },
      network.call("xms", { to_coins: { amount: "5", recipient: to } }),
    ]);
  }));

test("many addresses and assets need each block once, and no index", async (t) => {
  const asked: string[] = [];
  const node = await unreliableNode(chain.rpc, {
    noIndex: true,
    intercept: ({ method, params }) => void (params?.height && asked.push(`${method} ${params.height}`)),
  });
  t.after(node.close);
  const [one, two, stranger] = [await newAccount(), await newAccount(), await newAccount()];
  const proxied = new Mars({ ...file, apis: { ...file.apis, rpc: [{ address: node.url }] } });
  const scanner = new Scanner(proxied, [to, one.address], { assets: ["USDM", "USDC"] });
  scanner.watch(two.address.toUpperCase());
  let id = "";
  const found = await changesDuring(scanner, async () => {
    const usdc = { to: one.address, coins: coins(3, "uusdc") };
    const deposits = [
      transfer(1, one.address),
      transfer(2, two.address),
      usdc,
      transfer(4, stranger.address),
    ];
    id = (await customer.send(deposits, { memo: "1001" })).hash;
  });
  assert.deepEqual(
    found.map(({ asset, ...change }) => ({ ...change, symbol: asset.symbol })),
    [
      { id, address: one.address, amount: 1n, symbol: "USDM", memo: "1001" },
      { id, address: two.address, amount: 2n, symbol: "USDM", memo: "1001" },
      { id, address: one.address, amount: 3n, symbol: "USDC", memo: "1001" },
    ],
  );
  assert.deepEqual(asked, [...new Set(asked)]);
});

async function sweep(deposit: Sender, feeGranter = sponsor.address): Promise<void> {
  const all = await mars.max(deposit.address, "USDM", { feeGranter });
  await deposit.send(mars.transfer(to, all), { feeGranter });
}

for (const convert of [true, false, "as_needed"] as const) {
  test(`a sweep leaves exactly 0 of tokens, coins or both, if convert is ${convert}`, async () => {
    const on = new Mars({ ...file, mars: { ...file.mars, convert } });
    const ledger = await Sender.of(on, await Secp256k1HdWallet.generate(12, options));
    const deposits = [await newAccount(on), await newAccount(on), ledger] as const;
    const [tokens, inCoins, both] = [deposits[0].address, deposits[1].address, ledger.address];
    await customer.send([
      token({ to_coins: { amount: "20", recipient: inCoins } }),
      token({ to_coins: { amount: "300", recipient: both } }),
      transfer(1, tokens),
      transfer(4_000, both),
    ]);
    await grantFees(mars, sponsor, [tokens, tokens]);
    await grantFees(mars, sponsor, [tokens, inCoins, both, sponsor.address]);
    await finds([1n, 20n, 4_300n], async () => {
      for (const deposit of deposits) await sweep(deposit);
    });
    assert.deepEqual(await Promise.all([tokens, inCoins, both].map(held)), [0n, 0n, 0n]);
  });
}

test("an address that cannot be swept yet says what it needs", async () => {
  const deposit = await newAccount();
  await customer.send([token({ to_coins: { amount: "0" } }), transfer(50, deposit.address)]);
  await assert.rejects(sweep(deposit), { reason: "no fee", message: /has no account.* top_up.* grantFees/ });
  await customer.send([token({ top_up: { account: deposit.address } })]);
  await assert.rejects(sweep(deposit), {
    reason: "no fee",
    message: /does not cover .*: fee-grant not found/,
  });
  assert.equal(await held(deposit.address), 50n);
});

test("a granter pays in the coin that its allowance names", async () => {
  const [deposit, wallet] = [await newAccount(), await DirectSecp256k1HdWallet.generate(12, options)];
  const { address: granter } = await Sender.of(mars, wallet);
  await customer.send([
    token({ to_coins: { amount: "1000000", recipient: granter } }),
    { to: granter, coins: coins(100_000, chain.feeDenom) },
    transfer(60, deposit.address),
  ]);
  const limit = BasicAllowance.encode({ spendLimit: coins(500_000) }).finish();
  const value = {
    granter,
    grantee: deposit.address,
    allowance: { typeUrl: BasicAllowance.typeUrl, value: limit },
  };
  const client = await chain.connectWith(wallet);
  const grant = { typeUrl: MsgGrantAllowance.typeUrl, value };
  assertIsDeliverTxSuccess(await client.signAndBroadcast(granter, [grant], chain.gasFactor));
  client.disconnect();
  await sweep(deposit, granter);
  assert.equal(await held(deposit.address), 0n);
  assert((await held(granter)) < 1_000_000n);
});
