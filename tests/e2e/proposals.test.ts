// The MarsDAO's largest proposals. The tests of the Mars chain run this file too.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { before, describe, test } from "node:test";

import * as chain from "./chain.ts";
import { enact, execute, pass, proposal, withVotes } from "./dao.ts";
import { failure, home, output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";

const MAX_MESSAGES = 32;

/** The command that submits a proposal file with this text. */
function proposing(text: string): string[] {
  const file = join(home, "large.toml");
  writeFileSync(file, text);
  return ["tx", "gov", "propose", file, "--from", "voter"];
}

const propose = async (text: string): Promise<string> =>
  (await result<{ receipt: { proposal: string } }>(...proposing(text))).receipt.proposal;

/** Each message lets the trader spend one more unit of the DAO's XMS. */
function allowances(count: number): string {
  const msg = { increase_allowance: { spender: chain.address("trader"), amount: "1" } };
  const messages = Array.from({ length: count }, () => ({ execute: { contract: "xms", msg } }));
  return JSON.stringify({ title: "Many allowances", description: "Each one counts.", messages });
}

async function allowed(): Promise<bigint> {
  const allowance = { owner: protocol.governance, spender: chain.address("trader") };
  return BigInt((await chain.reader.queryContractSmart(protocol.xms, { allowance })).allowance);
}

/** The contracts whose guardian is this account. */
async function guardedBy(role: chain.Role): Promise<string[]> {
  const names = await Promise.all(
    Object.entries(chain.contracts).map(async ([name, { address }]) => {
      const stored = await chain.reader.queryContractRaw(address, Buffer.from("guardian"));
      const guardian: { address: string } | null = JSON.parse(Buffer.from(stored ?? []).toString() || "null");
      return guardian?.address === chain.address(role) ? name : [];
    }),
  );
  return names.flat();
}

describe("a large proposal", () => {
  before(withVotes);

  test("of 32 messages is read, rehearsed and executed", async () => {
    const tooLarge = await failure(...proposing(allowances(MAX_MESSAGES + 1)));
    assert.match(tooLarge.message, /has 33 messages, but this MarsDAO takes at most 32/);

    const earlier = await allowed();
    const id = await propose(allowances(MAX_MESSAGES));
    await pass(id);
    const shown = await output("query", "gov", "proposal", id);
    assert.equal(shown.match(/\d+\. xms: increase_allowance/g)?.length, MAX_MESSAGES, shown);
    // An earlier test may have migrated a contract to code of its own.
    const report = await result<{ would_do: string[]; not_rehearsed: { found: string }[] }>(
      "query",
      "gov",
      "rehearse",
      id,
      "--yes",
    );
    // An earlier test may have listed an asset that has no price.
    const skipped = report.not_rehearsed.filter(({ found }) => !found.endsWith("[no_price]"));
    assert.deepEqual([report.would_do.length, skipped], [MAX_MESSAGES, []]);

    await execute(id);
    assert.equal((await proposal(id)).status, "executed");
    assert.equal((await allowed()) - earlier, BigInt(MAX_MESSAGES));
    const { receipts } = await result<{ receipts: unknown[] }>("query", "gov", "receipts", id);
    assert.equal(receipts.length, MAX_MESSAGES);
  });

  test("replaces the guardian in all contracts, and the old one cannot veto it", async () => {
    const replaceBy = async (role: chain.Role) =>
      propose(await output("tx", "gov", "template", "guardian", chain.address(role)));
    const guarded = await guardedBy("guardian");
    assert.ok(guarded.length > 10, `${guarded}`);

    const id = await replaceBy("staker");
    await pass(id);
    const veto = await refused("tx", "gov", "veto", id, "--reason", "I stay", "--from", "guardian");
    assert.deepEqual([veto.code, veto.value], ["beyond_veto", id]);
    await execute(id);
    assert.deepEqual([await guardedBy("guardian"), await guardedBy("staker")], [[], guarded]);

    // Other tests need the usual guardian.
    await enact(await replaceBy("guardian"));
    assert.deepEqual(await guardedBy("guardian"), guarded);
  });
});
