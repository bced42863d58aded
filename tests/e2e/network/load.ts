// Measures how long transactions take until they are final, while many accounts send mints, swaps, votes and coins. Each
// account waits until its transaction is final before it sends the next one. Used by scripts/bench network.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { appendFileSync } from "node:fs";
import { request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

import { SigningCosmWasmClient } from "@cosmjs/cosmwasm";
import { toBase64, toUtf8 } from "@cosmjs/encoding";
import { DirectSecp256k1Wallet, type EncodeObject } from "@cosmjs/proto-signing";
import { calculateFee } from "@cosmjs/stargate";
import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { TxRaw } from "cosmjs-types/cosmos/tx/v1beta1/tx";
import { MsgExecuteContract } from "cosmjs-types/cosmwasm/wasm/v1/tx";

import * as chain from "../chain.ts";
import { withVotes } from "../dao.ts";
import * as protocol from "../protocol.ts";
import { validatorRpc } from "./control.ts";

const validators = Number(process.env["LOAD_VALIDATORS"]);
/** Rows are appended to the tables in these files: times of each step, and figures of each kind of transaction. */
const times = process.env["LOAD_TIMES"] ?? assert.fail("LOAD_TIMES is not set");
const kinds = process.env["LOAD_KINDS"] ?? assert.fail("LOAD_KINDS is not set");
const SENDERS = 200;
const STEP_MS = 6_000;
const hash = (data: Uint8Array | string) => createHash("sha256").update(data).digest();

const execute = (sender: string, contract: string, msg: object, funds: { denom: string; amount: string }[] = []) => ({
  typeUrl: MsgExecuteContract.typeUrl,
  value: MsgExecuteContract.fromPartial({ sender, contract, msg: toUtf8(JSON.stringify(msg)), funds }),
});
const usdc = (amount: number) => [{ denom: "uusdc", amount: String(amount) }];
const deadline = Math.floor(Date.now() / 1000) + 3_600;

/** What the accounts do, with its gas limit. */
const actions = {
  "bank send": [100_000, (from: string): EncodeObject => ({
    typeUrl: MsgSend.typeUrl,
    value: MsgSend.fromPartial({ fromAddress: from, toAddress: chain.address("keeper"), amount: usdc(1) }),
  })],
  swap: [450_000, (from: string) => execute(from, protocol.swap, {
    swap: { route: [{ pool: 1, ask: { cw20: protocol.xms } }], min_out: "1", deadline },
  }, usdc(100_000))],
  mint: [600_000, (from: string) => execute(from, protocol.treasury, { mint: { min_out: "1", deadline } }, usdc(1_000_000))],
  vote: [450_000, (from: string) => execute(from, protocol.governance, { vote: { proposal, choice: "for" } })],
} as const;
type Kind = keyof typeof actions;
let proposal = 0;

interface Sent {
  kind: Kind;
  /** When it was due, or sent. */
  start: number;
  final?: number;
  gas?: number;
}

/** Calls a method of a node. Each call has its own connection, because a node closes those that were idle. */
function rpc<T>(node: number, method: string, params: object): Promise<T> {
  return new Promise((resolve, reject) => {
    const call = request(validatorRpc(node), { method: "POST", agent: false }, (answer) => {
      let text = "";
      answer.setEncoding("utf8").on("data", (part: string) => (text += part)).on("end", () => {
        const { result, error } = JSON.parse(text) as { result: T; error?: unknown };
        if (error === undefined) resolve(result);
        else reject(new Error(`${method}: ${JSON.stringify(error)}`));
      });
    });
    call.on("error", reject);
    call.end(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }));
  });
}

/** Resolves when a transaction is in a block. */
const waiting = new Map<string, (gas: number) => void>();
const blocks: number[] = [];
let stopped = false;
async function follow(): Promise<void> {
  for (let height = (await chain.reader.getHeight()) + 1; !stopped; height++) {
    type Results = { txs_results: { code: number; log: string; gas_used: string }[] | null };
    let found: Results | undefined;
    // A node stores a block before it executes it.
    while (!(found = await rpc<Results>(0, "block_results", { height: String(height) }).catch(() => undefined))) await sleep(20);
    blocks.push(Date.now());
    const results = found.txs_results ?? [];
    if (results.length === 0) continue;
    const { block } = await rpc<{ block: { data: { txs: string[] } } }>(0, "block", { height: String(height) });
    block.data.txs.forEach((tx, index) => {
      const id = hash(Buffer.from(tx, "base64")).toString("hex");
      const { code = 1, log = "", gas_used = "0" } = results[index] ?? {};
      const found = waiting.get(id);
      assert.ok(!found || code === 0, log);
      found?.(Number(gas_used));
      waiting.delete(id);
    });
  }
}

class Sender {
  sequence = 0;
  number = 0;
  voted = 0;
  readonly address: string;
  readonly client: SigningCosmWasmClient;
  readonly node: number;

  constructor(address: string, client: SigningCosmWasmClient, node: number) {
    this.address = address;
    this.client = client;
    this.node = node;
  }

  static async create(_: unknown, index: number): Promise<Sender> {
    const wallet = await DirectSecp256k1Wallet.fromKey(hash(`load ${index}`), chain.network.bech32_prefix);
    const [account] = await wallet.getAccounts();
    return new Sender(account?.address ?? "", await SigningCosmWasmClient.offline(wallet), index % validators);
  }

  /** Sends messages, and waits until they are final. Returns their gas. */
  async send(messages: EncodeObject[], gas: number): Promise<number> {
    const { address, number: accountNumber, sequence } = this;
    const fee = calculateFee(gas, chain.gasPrice);
    const signed = await this.client.sign(address, messages, fee, "", { accountNumber, sequence, chainId: chain.network.chain_id });
    const tx = TxRaw.encode(signed).finish();
    const final = new Promise<number>((resolve) => waiting.set(hash(tx).toString("hex"), resolve));
    for (let tries = 0; ; tries++) {
      const { code, log } = await rpc<{ code: number; log: string }>(this.node, "broadcast_tx_sync", { tx: toBase64(tx) });
      if (code === 0) break;
      // This node may not have the block yet in which the last transaction of this account became final.
      assert.ok(code === 32 && tries < 100, log);
      await sleep(20);
    }
    this.sequence += 1;
    return final;
  }

  async act(kind: Kind, start: number): Promise<Sent> {
    const [gas, message] = actions[kind];
    const used = await this.send([message(this.address)], gas);
    return { kind, start, final: Date.now(), gas: used };
  }
}

/** Gives every account coins, and XMS that votes. */
async function fund(senders: Sender[]): Promise<void> {
  const minter = chain.address("minter");
  const coins = [{ denom: "umars", amount: "100000000" }, { denom: "uusdc", amount: "1000000000" }];
  await chain.fund(senders.map(({ address }) => address), coins);
  const client = await chain.connect("minter");
  const transfers = senders.map(({ address }) =>
    execute(minter, protocol.xms, { transfer: { recipient: address, amount: "1000000" } }));
  const { code, rawLog } = await client.signAndBroadcast(minter, transfers, 1.4);
  assert.equal(code, 0, rawLog);
  client.disconnect();
  const msg = toBase64(toUtf8(JSON.stringify({ stake: {} })));
  await Promise.all(senders.map(async (sender) => {
    ({ accountNumber: sender.number, sequence: sender.sequence } = await chain.reader.getSequence(sender.address));
    const stake = { send: { contract: protocol.staking, amount: "1000000", msg } };
    await sender.send([execute(sender.address, protocol.xms, stake)], 450_000);
  }));
}

const hasStatus = async (status: string) =>
  (await chain.reader.queryContractSmart(protocol.governance, { proposal: { proposal } })).status === status;

/** Opens a vote that lasts longer than a step. Nobody can have two at a time. */
async function propose(): Promise<void> {
  if (proposal !== 0) await chain.eventually("the end of the last vote", 30, async () => !(await hasStatus("active")));
  const client = await chain.connect("voter");
  const text = { title: "A text", description: "To be decided on", messages: [], dry_run: null };
  const { events } = await client.execute(chain.address("voter"), protocol.governance, { propose: text }, "auto");
  client.disconnect();
  const created = events.find(({ type }) => type === "wasm-mars_proposal");
  proposal = Number(created?.attributes.find(({ key }) => key === "proposal")?.value);
  await chain.eventually("the vote", 30, () => hasStatus("active"));
}

/** During a vote, every fourth transaction is one, while there are accounts that have not voted. */
let turn = 0;
let isVoting = false;
function next(sender: Sender): Kind {
  const kind = (["bank send", "swap", "mint", "vote"] as const)[turn++ % 4] ?? "bank send";
  if (kind !== "vote") return kind;
  if (!isVoting || sender.voted === proposal) return "mint";
  sender.voted = proposal;
  return kind;
}

/** `count` accounts send one transaction after the other. */
async function closed(senders: Sender[], count: number): Promise<Sent[]> {
  const end = Date.now() + STEP_MS;
  const done = await Promise.all(senders.slice(0, count).map(async (sender) => {
    const sent: Sent[] = [];
    while (Date.now() < end) sent.push(await sender.act(next(sender), Date.now()));
    return sent;
  }));
  return done.flat();
}

/** Sends `rate` transactions per second. If no account is free, a transaction waits, and that time counts. */
async function open(senders: Sender[], rate: number): Promise<Sent[]> {
  const start = Date.now();
  let count = 0;
  const done = await Promise.all(senders.map(async (sender) => {
    const sent: Sent[] = [];
    for (;;) {
      const due = start + (count++ * 1000) / rate;
      if (due >= start + STEP_MS) return sent;
      await sleep(Math.max(0, due - Date.now()));
      sent.push(await sender.act(next(sender), due));
    }
  }));
  return done.flat();
}

const seconds = (ms: number) => (ms / 1000).toFixed(2);
function percentiles(sent: Sent[]): number[] {
  const all = sent.map(({ start, final = Infinity }) => final - start).sort((one, other) => one - other);
  return [50, 95, 99].map((percent) => all[Math.max(0, Math.ceil((all.length * percent) / 100) - 1)] ?? 0);
}

function write(file: string, row: (string | number)[]): void {
  console.log(row.join("  "));
  appendFileSync(file, `| ${row.join(" | ")} |\n`);
}

/** The transactions of the steps with all kinds, so that the kinds are compared under the same load. */
const all: Sent[] = [];
/** Runs a step and writes its row. Returns whether 95 % were final within two blocks. */
async function measure(name: string, withVote: boolean, step: () => Promise<Sent[]>): Promise<boolean> {
  if (withVote) await propose();
  isVoting = withVote;
  const [first, start] = [blocks.length, Date.now()];
  const sent = await step();
  const elapsed = Date.now() - start;
  const block = elapsed / (blocks.length - first);
  const found = percentiles(sent);
  const row = [validators, name, (sent.length / (elapsed / 1000)).toFixed(0), ...found.map(seconds), seconds(block)];
  write(times, row);
  if (withVote) all.push(...sent);
  return (found[1] ?? Infinity) <= 2 * block;
}

const following = follow();
await withVotes();
const senders = await Promise.all(Array.from({ length: SENDERS }, Sender.create));
await fund(senders);
for (const count of [1, 10, 100]) await measure(`${count} in turn`, count === 10, () => closed(senders, count));
for (const rate of [20, 50, 100, 200]) {
  if (!(await measure(`${rate}/s`, rate === 20, () => open(senders, rate)))) break;
}
for (const kind of Object.keys(actions) as Kind[]) {
  const sent = all.filter((one) => one.kind === kind);
  const gas = sent.reduce((sum, { gas = 0 }) => sum + gas, 0) / sent.length;
  const row = [validators, kind, sent.length, Math.round(gas).toLocaleString("en"), ...percentiles(sent).map(seconds)];
  write(kinds, row);
}
assert.deepEqual(await protocol.brokenInvariants(), []);
stopped = true;
await following;
chain.disconnect();
