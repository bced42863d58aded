// Unusual deposits and interrupted withdrawals. It needs a practice chain with current prices, and marsd.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";

import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { attributesOf, type Call, type Event, latestBlock, Mars, pay, type TxResult } from "mars-sdk";
import { type Included, Sender } from "mars-sdk/signing";

import { me as customer, mars } from "./connect.js";
import { type Change, changesIn } from "./deposits.js";
import { type Wallet, withdraw } from "./withdrawals.js";

const { network } = mars;
const newAccount = async (): Promise<Sender> =>
  Sender.of(mars, await DirectSecp256k1HdWallet.generate(12, { prefix: network.file.bech32_prefix }));
const exchange = await newAccount();
const to = exchange.address;
const wallet = { mars, sender: exchange, folder: mkdtempSync(join(tmpdir(), "withdrawals-")) };
after(() => rmSync(wallet.folder, { recursive: true }));

const marsd = (...words: string[]) =>
  JSON.parse(execFileSync("marsd", [...words, "--output", "json"], { encoding: "utf8", stdio: "pipe" }));
const held = async (address: string): Promise<bigint> => (await mars.balance(address, "USDM")).amount;
const coins = (amount: number, denom = "uusdm") => [{ denom, amount: String(amount) }];
const token = (msg: object): Call => ({ contract: network.address("usdm"), msg });
const transfer = (amount: number): Call => token({ transfer: { recipient: to, amount: String(amount) } });

/** Asserts what the scanner finds during an action, and that the balance agrees. */
async function finds(amounts: bigint[], action: () => unknown): Promise<void> {
  const [first, before] = [(await latestBlock(mars.rpc)).height + 1, await held(to)];
  await action();
  const changes: Change[] = [];
  const last = (await latestBlock(mars.rpc)).height;
  for (let height = first; height <= last; height++) changes.push(...(await changesIn(mars, to, height)));
  const found = changes.map(({ amount }) => amount);
  assert.deepEqual(found, amounts);
  const books = found.reduce((sum, amount) => sum + amount, before);
  assert.equal(books, await held(to));
}

await customer.send(await mars.mint("100 USDC"));
await customer.send(await mars.swap("10 USDM", "XMS"));
await customer.send([token({ to_coins: { amount: "20000000" } }), { to, coins: coins(1e6, "umars") }]);

test("both forms count, in any message and beside other coins", async () => {
  const other = coins(9, "uusdc");
  const mixed = { to: to.toUpperCase(), coins: [...other, ...coins(20)] };
  await finds([321n], () => customer.send([{ to, coins: other }, transfer(1), mixed, transfer(300)]));
});

test("a contract's payout counts", async () => {
  const mint = { recipient: to, min_out: "1", deadline: 4e9 };
  const order = pay(network.address("treasury"), network.amount("5 USDC"), { mint });
  await finds([5_000_000n], () => customer.send([order]));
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
    const code = String(Reflect.get(network.file.mars.contracts.usdm ?? {}, "code_id"));
    const flags = ["--label", "USDM", "--no-admin", "--from", "minter", "--yes"];
    const setup = JSON.stringify({ minter: customer.address });
    const { events }: { events: Event[] } = marsd("tx", "wasm", "instantiate", code, setup, ...flags);
    const [created] = events.filter(({ type }) => type === "instantiate").map(attributesOf);
    assert(created?._contract_address);
    await customer.send([
      { contract: created._contract_address, msg: { mint: { recipient: to, amount: "5" } } },
      { ...transfer(5), contract: network.address("xms") },
      network.call("xms", { to_coins: { amount: "5", recipient: to } }),
    ]);
  }));

/** Scans a deposit's block, changed in ways that the practice chain cannot produce. */
async function rescan({ height }: Included, edit: (txs: string[], results: TxResult[]) => void) {
  const params = { height: String(height) };
  const { block } = await mars.rpc.call<{ block: { data: { txs: string[] } } }>("block", params);
  const { txs_results } = await mars.rpc.call<{ txs_results: TxResult[] }>("block_results", params);
  edit(block.data.txs, txs_results);
  const node = new Mars(network.file);
  node.rpc.call = async <T>() => ({ block, txs_results }) as T;
  return changesIn(node, to, height);
}

test("a transaction that is listed twice counts once", async () => {
  const sent = await customer.send([transfer(2)], { memo: "1001" });
  const changes = await rescan(sent, (txs, results) => {
    txs.push(txs[0] ?? assert.fail("the block is empty"));
    results.push({ code: 32, log: "account sequence mismatch", events: [] });
  });
  assert.deepEqual(changes, [{ id: sent.hash, amount: 2n, memo: "1001" }]);
});

test("a relayer's memo names no customer", async () => {
  const sent = await customer.send([{ to, coins: coins(2) }], { memo: "1001" });
  const changes = await rescan(sent, (_, [result]) =>
    result?.events.push({ type: "recv_packet", attributes: [] }),
  );
  assert.deepEqual(changes, [{ id: sent.hash, amount: 2n, memo: "" }]);
});

test("a block without results is an error", async () => {
  const scanned = rescan(await customer.send([transfer(2)]), (_, results) => results.pop());
  await assert.rejects(scanned, /lacks the results/);
});

const request = (id: string) => ({ id, to: customer.address, usdm: "1", memo: "42" });

test("a repeated withdrawal is one bank send", () =>
  finds([-1_000_000n], async () => {
    const { hash, events } = await withdraw(wallet, request("1"));
    const actions = events.flatMap((event) => attributesOf(event).action ?? []);
    assert.deepEqual(actions, ["/cosmos.bank.v1beta1.MsgSend"]);
    assert.equal((await withdraw(wallet, request("1"))).hash, hash);
    await assert.rejects(withdraw(wallet, { ...request("1"), usdm: "2" }), /belongs to another withdrawal/);
  }));

test("two requests at once pay once", () =>
  finds([-1_000_000n], () =>
    assert.rejects(Promise.all([withdraw(wallet, request("2")), withdraw(wallet, request("2"))]), /EEXIST/),
  ));

/** A wallet whose random gas is given. With `crashes`, it stops between storing a transaction and broadcasting it. */
function drawing(extraGas: number, { crashes = false } = {}): Wallet {
  const sender = new Sender(mars, exchange.signer, to);
  sender.send = (calls, options) =>
    exchange.send(calls, {
      ...options,
      extraGas,
      async onSigned(pending) {
        await options?.onSigned?.(pending);
        if (crashes) throw new Error("crash");
      },
    });
  return { ...wallet, sender };
}

test("a withdrawal survives a crash, and is not mistaken for an equal one", async () => {
  await finds([], () => assert.rejects(withdraw(drawing(0, { crashes: true }), request("3")), /crash/));
  await finds([], () => assert.rejects(withdraw(drawing(0), request("4")), /EEXIST/));
  await finds([-1_000_000n], () => withdraw(wallet, request("3")));
  await finds([-1_000_000n], () => withdraw(wallet, request("4")));
});

test("a withdrawal whose place an equal one took is not reported as paid", async () => {
  await assert.rejects(withdraw(drawing(0, { crashes: true }), request("5")), /crash/);
  const { hash } = await withdraw(drawing(1), request("6"));
  await finds([], () => assert.rejects(withdraw(wallet, request("5")), { lookalike: hash }));
});
