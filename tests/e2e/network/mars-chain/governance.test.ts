// The DAO's bond decides the chain's proposals, against all validators.

import assert from "node:assert/strict";
import { describe, test } from "node:test";

import * as chain from "../../chain.ts";
import { decide } from "../../dao.ts";
import * as protocol from "../../protocol.ts";
import { height, network, until } from "../control.ts";
import { bond, execute, ONE, usdcHere } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import { callbackError, newcomer, relayed, supplyAddsUp } from "./orders.ts";
import * as gov from "./proposals.ts";
import { lastUpgrade, startNode } from "./upgrades.ts";

describe("the bond", () => {
  test("the validators' proposal to take the treasury fails, also after its votes were erased", async (t) => {
    // It would cast the bond's vote before the test can look.
    await network("kill", "keeper");
    t.after(() => network("start", "keeper"));
    const id = await gov.submit("expedited", "Take the treasury", {
      "@type": "/cosmwasm.wasm.v1.MsgUpdateAdmin", sender: gov.authority, contract: protocol.treasury, new_admin: gov.proposer,
    });
    await gov.validatorsVote(id, "yes");
    assert.deepEqual(await gov.tally(id), { yes: 150, no: 0 }, "validators inherit the votes of a silent bond");
    await execute("trader", bond, { vote: { proposal: id } });
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 150 });

    await until("the end of the expedited vote", 90, async () => !(await gov.proposal(id)).expedited);
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 0 });
    assert.match(await doctor("chain proposals"), new RegExp(`^problem: .* on proposal ${id}:`));
    await network("start", "keeper");
    await gov.validatorsVote(id, "yes");
    await gov.endsAs(id, "REJECTED");
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 150 }, "the keeper has voted again");
    assert.equal((await chain.reader.getContract(protocol.treasury)).admin, protocol.governance);
  });

  test("the DAO passes an upgrade plan; the nodes stop, skip it, and the channel still works", async () => {
    // A block takes at least a second.
    const planned = (await height()) + gov.VOTING + 15;
    const plan = { name: `patch-${planned}`, height: String(planned) };
    const id = await gov.submit("regular", "Upgrade", { "@type": "/cosmos.upgrade.v1beta1.MsgSoftwareUpgrade", authority: gov.authority, plan });
    await gov.validatorsVote(id, "no");
    assert.deepEqual(await gov.tally(id), { yes: 0, no: 150 });
    await decide("Vote for the upgrade", { contractAddress: bond, msg: { decide: { proposal: id, option: "yes" } } });
    await execute("trader", bond, { vote: { proposal: id } });
    await gov.endsAs(id, "PASSED");

    await until("the nodes to stop", 300, async () => gov.NODES.every((node) => lastUpgrade(node) === planned));
    await Promise.all(gov.NODES.map((node) => network("kill", `mars-${node}`)));
    await Promise.all(gov.NODES.map(startNode));
    await until("new blocks", 120, async () => (await height()) > planned + 2);
    assert.equal(await doctor("chain upgrades"), "ok: none is planned");

    await until("new prices", 120, async () => (await protocol.simulateMint({ native: usdcHere }, ONE)).receipt !== null);
    const user = await newcomer();
    const tx = await relayed(await user.order(10n * ONE, "uusdc", user.memo()));
    assert.ok((await user.holdings()).usdm > 9n * ONE, callbackError(tx));
    await supplyAddsUp();
  });
});
