// An airdrop from its table to the last claim, and what `marsd airdrop verify` says on the way.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import * as chain from "./chain.ts";
import { enact, withVotes } from "./dao.ts";
import { exit, failure, home, output, result } from "./marsd.ts";
import { xms } from "./protocol.ts";

after(chain.disconnect);

async function propose(text: string, ...flags: string[]): Promise<string> {
  const file = join(home, "proposal.toml");
  writeFileSync(file, text);
  const { receipt } = await result<{ receipt: { proposal: string } }>(
    "tx",
    "gov",
    "propose",
    file,
    "--from",
    "voter",
    ...flags,
  );
  return receipt.proposal;
}

test("verify passes only while everyone on the list can be paid", async () => {
  const label = `captains-${await chain.reader.getHeight()}`;
  const [table, list] = [join(home, "captains.csv"), join(home, label)];
  const verify = ["airdrop", "verify", list];
  const refuses = async (cause: RegExp) => {
    const { status, message } = await failure(...verify);
    assert.match(message, cause);
    assert.equal(status, exit.config);
  };
  const veto = (id: string) =>
    output("tx", "gov", "veto", id, "--reason", "Only a trial", "--from", "guardian");

  await withVotes();
  await output("tx", "token", "send", "governance", "17XMS", "--gift", "--from", "trader");
  writeFileSync(table, `address,amount\n${chain.address("staker")},9\n${chain.address("trader")},8\n`);
  const { root } = await result<{ root: string }>(
    "airdrop",
    "build",
    table,
    "--label",
    label,
    "--folder",
    list,
  );
  const built = readFileSync(join(list, "proposal.toml"), "utf8");

  const right = await propose(built);
  assert.match(await output(...verify), /sends 17 XMS, enough/);
  await veto(right);
  assert.equal((await failure(...verify)).status, exit.notFound);

  const forged = await propose(built.replace(root, "11".repeat(32)));
  await refuses(/has root 1111/);
  await veto(forged);

  const unaffordable = await propose(built.replace("17XMS", "999999999XMS"), "--allow-failing");
  await refuses(/would fail now/);
  await veto(unaffordable);

  const short = await propose(built.replace("17XMS", "10XMS"));
  await refuses(/would have 10 XMS for open claims of 17 XMS/);
  await enact(short);
  await output("tx", "airdrop", "claim", list, "--from", "staker");
  await refuses(/has 1 XMS for open claims of 8 XMS: it is short by 7 XMS/);

  const send = { to: "airdrop", amount: "7XMS", msg: { fund: { label } } };
  const topUp = await propose(
    JSON.stringify({ title: "Top up", description: "The rest", messages: [{ send }] }),
  );
  assert.match(await output(...verify, "--proposal", topUp), /sends 7 XMS, enough/);
  await enact(topUp);
  assert.match(await output(...verify), /has 8 XMS, enough/);
  const before = await chain.tokens(chain.address("trader"), xms);
  await output("tx", "airdrop", "claim", list, "--for", "trader", "--from", "keeper");
  assert.equal(await chain.tokens(chain.address("trader"), xms), before + 8_000_000n);
});
