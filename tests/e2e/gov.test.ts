// The MarsDAO from the command line: changing a parameter, spending from the treasury, and migrating a
// contract by vote.

import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, describe, test } from "node:test";

import * as chain from "./chain.ts";
import { proposal, reached, withVotes } from "./dao.ts";
import { exit, failure, output, refused, result } from "./marsd.ts";
import * as protocol from "./protocol.ts";
import { nextRelease } from "./release.ts";
import * as rules from "./rules.ts";

const voter = chain.address("voter");
const folder = mkdtempSync(join(tmpdir(), "mars-gov-"));
after(() => rmSync(folder, { recursive: true, force: true }));

interface Receipt {
  receipt: Record<string, string>;
}

/** Writes a proposal file with this text. */
function file(text: string): string {
  const path = join(folder, "proposal.toml");
  writeFileSync(path, text);
  return path;
}

async function propose(text: string): Promise<string> {
  const { receipt } = await result<Receipt>("tx", "gov", "propose", file(text), "--from", "voter");
  return receipt["proposal"] ?? assert.fail("no proposal in the receipt");
}

/** Votes for a proposal and executes it. */
async function pass(id: string): Promise<void> {
  await reached(id, "active");
  const { receipt } = await result<Receipt>("tx", "gov", "vote", id, "for", "--from", "voter");
  assert.equal(receipt["choice"], "for");
  await reached(id, "succeeded");
  await output("tx", "gov", "queue", id, "--from", "keeper");
  await reached(id, "ready");
  await output("tx", "gov", "execute", id, "--from", "keeper");
  assert.equal((await proposal(id)).status, "executed");
}

describe("the MarsDAO", () => {
  before(withVotes);

  test("owns all contracts and can migrate them", async () => {
    const { oracle, treasury, swap, staking, collector } = protocol;
    for (const contract of [oracle, treasury, swap, staking, collector]) {
      const { owner } = await chain.reader.queryContractSmart(contract, { ownership: {} });
      assert.equal(owner, protocol.governance);
    }
    for (const { address } of Object.values(chain.contracts)) {
      assert.equal((await chain.reader.getContract(address)).admin, protocol.governance);
    }
  });

  test("changes a parameter", async () => {
    const text = await output("tx", "gov", "template", "params");
    const dryRun = await output("tx", "gov", "propose", file(text), "--from", "voter", "--dry-run");
    assert.match(dryRun, /unbonding: 7 days → 8 days/);
    assert.match(dryRun, /light/);
    assert.match(dryRun, /the message succeeds, with gas \d+/);
    const id = await propose(text);
    const shown = await output("query", "gov", "proposal", id);
    assert.match(shown, /1\. governance: patch_params of staking: unbonding: 7 days → 8 days/);
    assert.match(shown, /the message succeeds/);
    await pass(id);
    const { params } = await chain.reader.queryContractSmart(protocol.staking, { config: {} });
    assert.equal(params.unbonding, 691_200);
    assert.match(await output("query", "gov", "proposal", id), /patch_params of staking: unbonding 8 days$/m);
    const again = await refused("tx", "gov", "execute", id, "--from", "keeper");
    assert.deepEqual([again.code, again.value, again.limit], ["wrong_status", "executed", "ready"]);
  });

  test("proposes only what was edited, and warns of a proposal that would undo it", async () => {
    const template = await output("tx", "gov", "template", "params", "staking");
    const id = await propose(template.replace(/^buy_back_window = .*/m, "buy_back_window = 172800"));
    await reached(id, "active");
    await output("tx", "gov", "vote", id, "for", "--from", "voter");
    await reached(id, "succeeded");
    assert.match(
      await output("query", "gov", "proposal", id),
      /of staking: buy_back_window: [^,]* → 2 days$/m,
    );

    const msg = { update_params: { params: { unbonding: 777_600, buy_back_window: 86_400 } } };
    const all = JSON.stringify({
      title: "t",
      description: "d",
      messages: [{ execute: { contract: "staking", msg } }],
    });
    const shown = await output("tx", "gov", "propose", file(all), "--from", "voter", "--dry-run");
    assert.match(
      shown,
      new RegExp(`warning: proposal ${id} is open too, and sets buy_back_window to 2 days;`),
    );
    await output("tx", "gov", "veto", id, "--reason", "only a test", "--from", "guardian");
  });

  test("refuses a field that the contract would ignore", async () => {
    const text = (await output("tx", "gov", "template", "guardian")).replace(
      "{ guardian =",
      "{ new_guardian =",
    );
    const { status, message } = await failure(
      "tx",
      "gov",
      "propose",
      file(text),
      "--from",
      "voter",
      "--allow-failing",
    );
    assert.equal(status, exit.usage);
    assert.match(message, /no field "set_guardian.new_guardian"; the nearest valid name is "guardian"/);
  });

  test("lists all parameters of the treasury, also those at their defaults", async () => {
    const text = await output("tx", "gov", "template", "params", "treasury");
    assert.match(text, new RegExp(`^exit_fee = "${Number(rules.exitFee) / 100}%"$`, "m"));
  });

  test("spends from the treasury", async () => {
    // biome-ignore lint/suspicious/noTemplateCurlyInString: they are the placeholders of a proposal file
    const text = (await output("tx", "gov", "template", "spend")).replace("${voter}", "${guardian}");
    const before = await chain.tokens(chain.address("guardian"), protocol.xms);
    const id = await propose(text);
    const { heavy } = await result<{ heavy: boolean }>("query", "gov", "proposal", id);
    assert.ok(heavy);
    await pass(id);
    assert.equal(await chain.tokens(chain.address("guardian"), protocol.xms), before + 1_000_000n);
  });

  test("pays a bounty with the proposal in SECURITY.md", async () => {
    const page = readFileSync(new URL("SECURITY.md", chain.repository), "utf8");
    const template = /^```toml\n(.*?)^```$/ms.exec(page)?.[1] ?? assert.fail("the page has no proposal");
    const reporter = chain.address("guardian");
    const before = await chain.tokens(reporter, protocol.xms);
    await pass(await propose(template.replace("AMOUNT", "1000XMS").replace("ADDRESS", reporter)));
    assert.equal(await chain.tokens(reporter, protocol.xms), before + 1_000_000_000n);
  });

  test("migrates a contract", async () => {
    const { wasm, version } = nextRelease("mars_oracle.wasm");
    const path = join(folder, "oracle.wasm");
    writeFileSync(path, wasm);
    const stored = await result<Receipt>("tx", "wasm", "store", path, "--from", "deployer");
    const code = stored.receipt["code_id"] ?? assert.fail("no code id in the receipt");
    const text = (await output("tx", "gov", "template", "migrate")).replace(
      "code_id = 1",
      `code_id = ${code}`,
    );
    const id = await propose(text);
    await pass(id);
    assert.equal((await chain.reader.getContract(protocol.oracle)).codeId, Number(code));
    const info = await chain.reader.queryContractRaw(protocol.oracle, Buffer.from("contract_info"));
    assert.equal(JSON.parse(Buffer.from(info ?? []).toString()).version, version);
    const receipts = await result<{ receipts: unknown[] }>("query", "gov", "receipts", id);
    assert.equal(receipts.receipts.length, 1);
  });

  test("lets the treasury vote in another DAO, with voting power delegated to it", async () => {
    const { pace, params, sources } = await chain.reader.queryContractSmart(protocol.governance, {
      config: {},
    });
    const client = await chain.connect("voter");
    const init = {
      guardian: null,
      xms: protocol.xms,
      sources,
      contracts: [],
      pace,
      params: { ...params, delay: 1, voting: 3_600 },
    };
    const code = chain.contracts.governance.code_id;
    const { contractAddress: other } = await client.instantiate(
      voter,
      code,
      init,
      "another DAO",
      chain.gasFactor,
    );
    await output("tx", "staking", "stake", "5000000XMS", "--from", "staker");
    const { height } = await result<{ height: string }>(
      "tx",
      "staking",
      "delegate",
      protocol.treasury,
      "--from",
      "staker",
    );
    await chain.eventually(
      "the block after the delegation",
      async () => (await chain.reader.getHeight()) > Number(height),
    );
    const text = {
      propose: { title: "A text", description: "To be decided on", messages: [], dry_run: null },
    };
    await client.execute(voter, other, text, chain.gasFactor);
    client.disconnect();
    await chain.eventually(
      "the vote there to begin",
      async () =>
        (await chain.reader.queryContractSmart(other, { proposal: { proposal: 1 } })).status === "active",
    );

    const template = (await output("tx", "gov", "template", "vote")).replace(
      "mars1address-of-the-other-dao",
      other,
    );
    const id = await propose(template);
    const shown = await output("query", "gov", "proposal", id);
    assert.match(shown, /1\. treasury: call_dao: .*"choice":"for"/);
    await pass(id);
    const { vote } = await chain.reader.queryContractSmart(other, {
      vote: { proposal: 1, voter: protocol.treasury },
    });
    assert.deepEqual(vote, { voter: protocol.treasury, choice: "for", power: "5000000000000" });
  });

  test("rejects a proposal that would fail, unless --allow-failing is given", async () => {
    const text = (await output("tx", "gov", "template", "migrate")).replace(
      "code_id = 1",
      "code_id = 999999",
    );
    const { status, message } = await failure("tx", "gov", "propose", file(text), "--from", "voter");
    assert.equal(status, exit.rejected);
    assert.match(message, /it fails: .*--allow-failing/s);
  });

  test("accepts one vote per account, and the guardian's veto", async () => {
    const text = await output("tx", "gov", "template", "text");
    const id = await propose(text);
    await reached(id, "active");
    await output("tx", "gov", "vote", id, "abstain", "--from", "voter");
    const veto = ["tx", "gov", "veto", id, "--reason", "a try", "--from"];
    // All at once, because the vote lasts only seconds.
    const refusals = await Promise.all([
      refused("tx", "gov", "vote", id, "for", "--from", "voter"),
      refused("tx", "gov", "vote", id, "for", "--from", "trader"),
      refused(...veto, "voter"),
    ]);
    assert.deepEqual(
      refusals.map(({ code }) => code),
      ["voted", "no_power", "unauthorized"],
    );
    await output(...veto, "guardian");
    assert.equal((await proposal(id)).status, "vetoed");
  });

  test("describes a proposal for a contract that does not tell its parameters", async () => {
    // A token refuses the query for them.
    const mars = { ...chain.network.mars, contracts: { ...chain.contracts, staking: chain.contracts.usdm } };
    const network = join(folder, "network.json");
    writeFileSync(network, JSON.stringify({ ...chain.network, mars }));
    const patch = 'patch_params = { contract = "staking", params = { unbonding = 691200 } }';
    const path = file(`title = "A repair"\ndescription = "Why"\n[[messages]]\n${patch}\n`);
    const flags = [
      "--allow-failing",
      "--dry-run",
      "--gas",
      "1000000",
      "--from",
      "voter",
      "--network",
      network,
    ];
    assert.match(
      await output("tx", "gov", "propose", path, ...flags),
      /patch_params of staking: unbonding: unknown → 8 days/,
    );
  });

  test("says when unstaked XMS can be withdrawn", async () => {
    await output("tx", "staking", "stake", "1500XMS", "--from", "staker");
    const unstaked = await output("tx", "staking", "unstake", "1500XMS", "--from", "staker");
    assert.match(unstaked, /unbonding +1,500 XMS.*can be withdrawn from +\d{4}-[\d: -]+ UTC/s);
    assert.match(await output("tx", "staking", "rebond", "1500XMS", "--from", "staker"), /staked +1,500 XMS/);
  });
});
