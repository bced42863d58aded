// The package's payouts are made exactly once, wherever they are interrupted. sdk/test has the rarer outcomes.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { after, test } from "node:test";

import { toBech32 } from "@cosmjs/encoding";
import { DirectSecp256k1Wallet } from "@cosmjs/proto-signing";
import { Sender } from "mars-sdk/signing";

import * as chain from "./chain.ts";
import { listen } from "./loopback.ts";
import { type Order, payOut, program } from "./payout-client.ts";
import { unreliableNode } from "./unreliable.ts";

const { mars } = chain;
const { file } = mars.network;
const AMOUNT = 1_000n;

const holed = await unreliableNode(chain.rpc, { slowIndex: true });
const closers = [holed.close];
after(async () => {
  await Promise.all(closers.map((close) => close()));
  chain.disconnect();
});

const newAddress = () => toBech32(file.bech32_prefix, randomBytes(20));
async function newAccount(): Promise<{ secret: string; sender: Sender }> {
  const key = randomBytes(32);
  const sender = await Sender.of(mars, await DirectSecp256k1Wallet.fromKey(key, file.bech32_prefix));
  return { secret: key.toString("hex"), sender };
}

const { sender: bank } = await newAccount();
await chain.fund(
  [bank.address],
  [
    { denom: chain.feeDenom, amount: "30000000" },
    { denom: "uusdc", amount: "10000000" },
  ],
);
await bank.send(await mars.mint("10 USDC"));

/** A step is a request to the node or the store. It is interrupted before it has an effect, or before its answer. */
type Moment = { step: number; side: "node" | "store"; isWrite: boolean; isDone: boolean };

/** A payer's node, whose index lacks every transaction, and its store. */
class Surroundings {
  readonly server = createServer();
  readonly texts = new Map<string, string>();
  /** Whether to drop the connection at this moment. */
  interrupts: (moment: Moment) => boolean = () => false;
  steps = 0;
  writes = 0;

  constructor() {
    this.server.on("request", async (request, response) => {
      const { method, url = "" } = request;
      const body = await text(request).catch(() => undefined);
      if (body === undefined) return;
      const isWrite = method === "PUT" || body.includes("broadcast_tx");
      const moment = { step: ++this.steps, side: url === "/" ? "node" : "store", isWrite } as const;
      if (isWrite) this.writes++;
      if (this.interrupts({ ...moment, isDone: false })) return void response.destroy();
      if (method === "PUT" && !this.texts.has(url)) this.texts.set(url, body);
      const answer =
        url === "/" ? await (await fetch(holed.url, { method: "POST", body })).text() : this.texts.get(url);
      if (this.interrupts({ ...moment, isDone: true })) response.destroy();
      else response.end(answer);
    });
  }
}

type Payer = { order: Order; surroundings: Surroundings };

/** New payers, each with a new payee, and tokens that it must convert first. They suffice for so many `payments`. */
async function newPayers(count: number, payments: bigint): Promise<Payer[]> {
  const accounts = await Promise.all(Array.from({ length: count }, newAccount));
  const usdm = { asset: mars.network.asset("USDM"), amount: payments * AMOUNT };
  for (let at = 0; at < count; at += 25) {
    const funds = accounts
      .slice(at, at + 25)
      .flatMap(({ sender: { address } }) => [
        { to: address, coins: [{ denom: chain.feeDenom, amount: "150000" }] },
        ...mars.transfer(address, usdm),
      ]);
    await bank.send(funds);
  }
  return Promise.all(
    accounts.map(async ({ secret }) => {
      const surroundings = new Surroundings();
      const { url: server, close } = await listen(surroundings.server);
      closers.push(close);
      const payment = { to: newAddress(), amount: "0.001 USDM", memo: "42" };
      return { surroundings, order: { file, server, secret, key: "w-1", payment } };
    }),
  );
}

async function newPayer(payments: bigint): Promise<Payer> {
  const [payer] = await newPayers(1, payments);
  return payer ?? assert.fail();
}

const paymentsTo = async ({ payment }: Order) => (await mars.balance(payment.to, "USDM")).amount / AMOUNT;

const start = (order: Order) =>
  spawn(process.execPath, [program, JSON.stringify(order)], { stdio: ["ignore", "ignore", "inherit"] });

async function retryPaysOnce({ order, surroundings }: Payer, what: string): Promise<void> {
  surroundings.interrupts = () => false;
  const { hash } = await payOut(order);
  assert.equal((await payOut(order)).hash, hash, what);
  assert.equal((await chain.outcome(hash)).code, 0, what);
  assert.equal(await paymentsTo(order), 1n, what);
}

const undisturbed = await newPayer(3n);
const receipt = await payOut(undisturbed.order);
const { steps, writes } = undisturbed.surroundings;

test("a payout is a single bank send, even from tokens", () => {
  const actions = receipt.events.flatMap(({ attributes }) =>
    attributes.filter(({ key }) => key === "action"),
  );
  assert.deepEqual(
    actions.map(({ value }) => value),
    ["/cosmos.bank.v1beta1.MsgSend"],
  );
});

test("a retry pays once, whichever step loses its request or its answer", async (t) => {
  const payers = await newPayers(2 * steps, 3n);
  const cutAt = async (at: number, payer: Payer) => {
    const [step, isDone] = [(at >> 1) + 1, at % 2 === 1];
    const cut = new AbortController();
    let lost = "";
    payer.surroundings.interrupts = (now) => {
      if (now.step === step && now.isDone === isDone) lost = now.side;
      if (lost) cut.abort();
      return now.side === lost;
    };
    const error = await payOut(payer.order, cut.signal).then(
      () => undefined,
      (thrown: Error) => thrown,
    );
    assert(cut.signal.aborted || error === undefined, error);
    const paid = await paymentsTo(payer.order);
    assert(!(paid > 0n && error?.name === "NotSent"), `step ${step} denied its payment`);
    await retryPaysOnce(payer, `step ${step}, ${isDone ? "answer" : "request"} lost`);
    return error && paid;
  };
  const paidBefore: (bigint | undefined)[] = [];
  const waiting = payers.entries();
  // More at once would make more blocks for each to read.
  await Promise.all(
    Array.from({ length: 6 }, async () => {
      for (const [at, payer] of waiting) paidBefore.push(await cutAt(at, payer));
    }),
  );
  const [unpaid, paid] = [0n, 1n].map((count) => paidBefore.filter((each) => each === count).length);
  t.diagnostic(`${payers.length} cuts: ${unpaid} errors before the payment, and ${paid} after it`);
  assert(unpaid && paid);
});

// A process that dies while it reads leaves the same behind as one that dies after its last write.
test("a retry pays once, after whichever write the process is killed", async (t) => {
  t.diagnostic(`${writes} writes`);
  for (const [at, payer] of (await newPayers(writes, 3n)).entries()) {
    const { order, surroundings } = payer;
    const child = start(order);
    surroundings.interrupts = ({ isWrite, isDone }) =>
      isWrite && isDone && surroundings.writes === at + 1 && child.kill("SIGKILL");
    assert.deepEqual(await once(child, "exit"), [null, "SIGKILL"]);
    await retryPaysOnce(payer, `killed after write ${at + 1}`);
  }
});

test("simultaneous calls with one key all report one payment, which takes the whole balance", async () => {
  const { order } = await newPayer(1n);
  const receipts = await Promise.all([1, 2, 3, 4].map(() => payOut(order)));
  assert.equal(new Set(receipts.map(({ hash }) => hash)).size, 1);
  assert.equal(await paymentsTo(order), 1n);
});

test("simultaneous equal payments under different keys are all made, and each once", async () => {
  const { order } = await newPayer(9n);
  const keys = ["a", "b", "c", "d"];
  const receipts = await Promise.all([...keys, ...keys].map((key) => payOut({ ...order, key })));
  const hashes = receipts.map(({ hash }) => hash);
  assert.deepEqual(hashes.slice(4), hashes.slice(0, 4));
  assert.equal(new Set(hashes).size, 4);
  assert.equal(await paymentsTo(order), 4n);
});
