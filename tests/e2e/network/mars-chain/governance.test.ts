// The DAO's bond decides the chain's proposals, against all validators.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, test } from "node:test";

import { MsgSend } from "cosmjs-types/cosmos/bank/v1beta1/tx";
import { MsgUpdateParams } from "cosmjs-types/cosmos/staking/v1beta1/tx";
import { MsgSoftwareUpgrade } from "cosmjs-types/cosmos/upgrade/v1beta1/tx";

import * as chain from "../../chain.ts";
import { withVotes } from "../../dao.ts";
import { exit, home, marsd, output } from "../../marsd.ts";
import * as protocol from "../../protocol.ts";
import { get, marsRest, network, until } from "../control.ts";
import { bond, execute } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import { PLAN } from "./plan.ts";
import * as gov from "./proposals.ts";

async function preview(proposal: string): Promise<string> {
  const file = join(home, "bond.toml");
  writeFileSync(file, proposal);
  return output("tx", "gov", "propose", file, "--from", "voter", "--dry-run", "--allow-failing");
}

describe("the bond", () => {
  test("an author learns whether a chain proposal would fail after its vote", async () => {
    await withVotes();
    const template = await output("tx", "gov", "template", "bond-propose");
    const propose = (type: string, bytes: Uint8Array) =>
      preview(
        template.replace(
          "messages = []",
          `messages = [{ type_url = "${type}", value = "${Buffer.from(bytes).toString("base64")}" }]`,
        ),
      );
    const upgradeIn = async (blocks: number, name = "next") => {
      // Go's zero time, which means none.
      const time = { seconds: -62_135_596_800n };
      const plan = { name, time, height: BigInt((await chain.reader.getHeight()) + blocks) };
      return propose(
        MsgSoftwareUpgrade.typeUrl,
        MsgSoftwareUpgrade.encode(
          MsgSoftwareUpgrade.fromPartial({ authority: gov.authority, plan }),
        ).finish(),
      );
    };
    const early = await upgradeIn(20);
    assert.match(early, /the upgrade height \S+ will pass during the chain's vote/);
    assert.doesNotMatch(early, /succeed/);
    assert.match(await upgradeIn(10_000_000), /its simulation succeeds/);
    assert.match(await upgradeIn(10_000_000, PLAN), /would halt the chain/);
    const partial = MsgUpdateParams.fromPartial({
      authority: gov.authority,
      params: { maxValidators: 3, minCommissionRate: "0" },
    });
    assert.match(
      await propose(MsgUpdateParams.typeUrl, MsgUpdateParams.encode(partial).finish()),
      /max_validators: \d+ → 3.*changes bond_denom.*would fail today/s,
    );
    const send = {
      fromAddress: gov.authority,
      toAddress: gov.proposer,
      amount: [{ denom: "absent", amount: "1" }],
    };
    assert.match(
      await propose(MsgSend.typeUrl, MsgSend.encode(send).finish()),
      /holds the deposits.*would fail today: .*insufficient funds/s,
    );
    assert.match(await propose("/unknown.Msg", Uint8Array.of(1)), /cannot be read.*fails its simulation/s);
  });

  test("an author learns before the deposit whether the chain could go on", async () => {
    const exitsWith =
      (expected: number) =>
      async (...messages: object[]) => {
        const file = join(home, "draft.json");
        writeFileSync(file, JSON.stringify({ messages }));
        const { status, stdout, stderr } = await marsd(["query", "gov", "chain-proposals", "--file", file]);
        assert.equal(status, expected, stdout + stderr);
        return stdout + stderr;
      };
    const [check, fatal, invalid] = [
      exitsWith(exit.success),
      exitsWith(exit.problems),
      exitsWith(exit.config),
    ];
    const { authority } = gov;
    const { params } = await get<{ params: object }>(`${marsRest}/cosmos/gov/v1/params/voting`);
    const change = (fields: object) => ({
      "@type": "/cosmos.gov.v1.MsgUpdateParams",
      authority,
      params: { ...params, ...fields },
    });
    assert.match(
      await check(change({ quorum: "0.7" })),
      /a new account could pay, stake, and pass a proposal/,
    );
    assert.match(await fatal(change({ quorum: "0.967" })), /quorum .*0.667 → 0.967.*not known to be safe/);
    assert.match(
      await fatal(change({ threshold: "0.0667" })),
      /marsd doctor fails: threshold is 0.0667, less than 0.667/,
    );
    assert.match(await fatal(change({ expedited_voting_period: "1s" })), /before the DAO decides/);

    const grant = {
      "@type": "/cosmos.feegrant.v1beta1.MsgGrantAllowance",
      granter: authority,
      grantee: gov.proposer,
      allowance: { "@type": "/cosmos.feegrant.v1beta1.BasicAllowance" },
    };
    const msgs = [grant, change({ min_deposit_ratio: undefined })];
    assert.match(
      await fatal({ "@type": "/cosmos.authz.v1beta1.MsgExec", grantee: authority, msgs }),
      /min_deposit_ratio is missing.*refunding deposits could halt the chain.*was not simulated/s,
    );

    // The node does not run the first, and the second fails while no proposal is open.
    const amount = [{ denom: "uxms", amount: "100000000000000" }];
    const send = { "@type": MsgSend.typeUrl, from_address: authority, to_address: gov.proposer, amount };
    for (const payment of [
      { "@type": "/cosmos.protocolpool.v1.MsgFundCommunityPool", depositor: authority, amount },
      send,
    ])
      assert.match(await fatal(payment), /refunding deposits could halt the chain/);
    const pin = { "@type": "/cosmwasm.wasm.v1.MsgPinCodes", authority, code_ids: ["1"] };
    assert.match(await check(pin), /does not simulate such messages/);
    assert.match(await fatal({ ...pin, code_ids: [] }), /empty code ids/);
    assert.match(await fatal(pin, send), /only some of its messages, and those fail: .*insufficient funds/);
    assert.match(
      await invalid({ ...send, from_address: gov.proposer, to_address: authority }),
      /its from_address is .* but must be the chain's governance/,
    );

    const trip = { "@type": "/cosmos.circuit.v1.MsgTripCircuitBreaker", authority };
    assert.match(await fatal({ ...trip, msg_type_urls: [MsgSoftwareUpgrade.typeUrl] }), /disables messages/);
    const reset = { "@type": "/cosmos.circuit.v1.MsgResetCircuitBreaker", authority };
    const msg_type_urls = ["/cosmos.group.v1.MsgSubmitProposal"];
    assert.match(await fatal({ ...reset, msg_type_urls }), /anyone could jam the chain/);
  });

  test("the validators' proposal to take the treasury fails, also after its votes were erased", async (t) => {
    await withVotes();
    // It would cast the bond's vote before the test can look.
    await network("kill", "keeper");
    t.after(() => network("start", "keeper"));
    const id = await gov.submit("expedited", "Take the treasury", {
      "@type": "/cosmwasm.wasm.v1.MsgUpdateAdmin",
      sender: gov.authority,
      contract: protocol.treasury,
      new_admin: gov.proposer,
    });
    await gov.validatorsVote(id, "yes");
    assert.deepEqual(
      await gov.tally(id),
      { yes: 150, no: 0 },
      "validators inherit the votes of a silent bond",
    );
    await execute("trader", bond, { vote: { proposal: id } });
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 150 });
    const takeover = new RegExp(`${gov.proposer} becomes the admin of treasury, admin: governance → `);
    assert.match(await output("query", "gov", "chain-proposals"), takeover);
    assert.match(await preview(await output("tx", "gov", "template", "delegator-vote", `${id}`)), takeover);

    await until("the end of the expedited vote", 90, async () => !(await gov.proposal(id)).expedited);
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 0 });
    assert.match(await doctor("chain proposals"), new RegExp(`^problem: .* on proposal ${id}:`));
    await network("start", "keeper");
    await gov.validatorsVote(id, "yes");
    await gov.endsAs(id, "REJECTED");
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 150 }, "the keeper has voted again");
    assert.equal((await chain.reader.getContract(protocol.treasury)).admin, protocol.governance);
  });
});
