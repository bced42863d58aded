// The DAO's bond decides the chain's proposals, against all validators.

import assert from "node:assert/strict";
import { describe, test } from "node:test";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { network, until } from "../control.ts";
import { bond, execute } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import * as gov from "./proposals.ts";

describe("the bond", () => {
  test("the validators' proposal to take the treasury fails, also after its votes were erased", async (t) => {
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
