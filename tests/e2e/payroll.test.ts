// A proposal pays 32 new accounts in tokens. Whichever client executes it, each of them can then pay a fee.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";

import { toBech32 } from "@cosmjs/encoding";
import { DirectSecp256k1HdWallet } from "@cosmjs/proto-signing";
import { Mars } from "mars-sdk";
import { Sender } from "mars-sdk/signing";

import * as chain from "./chain.ts";
import { pass, reached, withVotes } from "./dao.ts";
import { home, output, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";

const PAYEES = 32;
const ONE = 1_000_000n;
/** What a node behind the public proxy simulates. */
const PUBLIC_GAS = 15_000_000;

const addressOf = (name: string): string =>
  toBech32("mars", createHash("sha256").update(name).digest().subarray(0, 20));
/** A module of the chain, which the bank refuses to pay. */
const blocked = addressOf("fee_collector");

const { file } = chain.mars.network;
const converting = { ...file, mars: { ...file.mars, convert: true } };

const fund = (address: string) => chain.fund([address], [{ denom: chain.feeDenom, amount: "1000000" }]);

/**
 * Each executes a proposal, and returns the transaction's hash. They sign with new accounts, because other tests read
 * the cw20 balances of the test accounts.
 */
const clients: Record<string, (id: string) => Promise<string>> = {
  async "mars-sdk"(id) {
    const mars = new Mars(converting);
    const sender = await Sender.of(mars, await DirectSecp256k1HdWallet.generate(12, { prefix: "mars" }));
    await fund(sender.address);
    return (await sender.send([mars.network.call("governance", { execute: { proposal: Number(id) } })])).hash;
  },
  async marsd(id) {
    const network = join(home, "converting.json");
    writeFileSync(network, JSON.stringify(converting));
    await fund((await result<{ address: string }>("keys", "add", "clerk", "--no-backup")).address);
    const execute = ["tx", "gov", "execute", id, "--from", "clerk", "--network", network];
    return (await result<{ txhash: string }>(...execute)).txhash;
  },
};

/** Returns the id of a proposal that pays each account 2 USDM, once it can be executed. */
async function payroll(payees: string[]): Promise<string> {
  await output("tx", "treasury", "mint", "65USDC", "--recipient", "governance", "--from", "minter");
  const messages = payees.map((to) => ({ send: { to, amount: "2USDM" } }));
  const path = join(home, "payroll.toml");
  writeFileSync(path, JSON.stringify({ title: "Payroll", description: "For new people.", messages }));
  const { receipt } = await result<{ receipt: { proposal: string } }>(
    ...["tx", "gov", "propose", path, "--allow-failing", "--from", "voter"],
  );
  await pass(receipt.proposal);
  await output("tx", "gov", "queue", receipt.proposal, "--from", "voter");
  await reached(receipt.proposal, "ready");
  return receipt.proposal;
}

before(withVotes);
after(chain.disconnect);

for (const [name, execute] of Object.entries(clients)) {
  test(`${name} tops up every payee, although the bank refuses one`, async (t) => {
    const people = Array.from({ length: PAYEES - 1 }, (_, at) => addressOf(`${name} ${at}`));
    const hash = await execute(await payroll([...people.slice(0, 5), blocked, ...people.slice(5)]));
    for (const person of people) {
      const held = [await chain.coins(person, "uusdm"), await chain.tokens(person, protocol.usdm)];
      assert.deepEqual(held, [ONE, ONE], person);
    }
    const { gasUsed } = (await chain.reader.getTx(hash)) ?? assert.fail(`${hash} is not indexed`);
    t.diagnostic(`${gasUsed} gas`);
    assert.ok(gasUsed < PUBLIC_GAS, `${gasUsed} gas`);
  });
}
