// What docs/operate/validator.md tells an operator to do after an outage.

import assert from "node:assert/strict";
import { readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { after, describe, test } from "node:test";

import { CosmWasmClient } from "@cosmjs/cosmwasm";

import * as chain from "../../chain.ts";
import * as protocol from "../../protocol.ts";
import { get, height, home, marsRest, network, until, validatorRest, validatorRpc } from "../control.ts";
import { enableStateSync } from "../full-node.ts";
import { asOperator, validatorAddress } from "../tools.ts";
import { backing, execute } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import { PLAN } from "./plan.ts";
import { XMS_GAS_PRICE } from "./proposals.ts";

const SNAPSHOT_INTERVAL = 100;
const start = () => network("start", "mars-3");
const folder = join(home, "mars-3");
const address = await validatorAddress(3);
const validator = async () =>
  (
    await get<{ validator: { jailed: boolean; tokens: string } }>(
      `${marsRest}/cosmos/staking/v1beta1/validators/${address}`,
    )
  ).validator;

/** Deletes the chain's data, but not the record of what the validator has signed. */
function eraseData(): void {
  const data = readdirSync(join(folder, "data")).filter((name) => name !== "priv_validator_state.json");
  for (const path of ["wasm", ...data.map((name) => join("data", name))])
    rmSync(join(folder, path), { recursive: true });
}

/** Leaves the jail as soon as its time is over. */
async function rejoin(): Promise<void> {
  await start();
  if (!(await validator()).jailed) return;
  const { info } = await get<{ info: { jailed_until: string }[] }>(
    `${marsRest}/cosmos/slashing/v1beta1/signing_infos`,
  );
  const release = Math.max(...info.map(({ jailed_until }) => Date.parse(jailed_until))) / 1000;
  await until("the release from jail", 120, async () => (await chain.now()) > release);
  await asOperator(3, XMS_GAS_PRICE, "slashing", "unjail");
}

describe("a validator", () => {
  after(rejoin);

  test("is slashed for downtime, and burn_lost takes as much out of the supply of XMS", async (t) => {
    const [before, stake] = [await backing(protocol.xms), BigInt((await validator()).tokens)];
    await network("kill", "mars-3");
    t.after(start);
    await until("the jail", 300, async () => (await validator()).jailed);
    const slashed = stake - BigInt((await validator()).tokens);
    assert.ok(slashed > 0n);

    // The keeper may have been faster.
    const failure = await execute("trader", protocol.xms, { burn_lost: {} }).then(() => undefined, String);
    const after = await backing(protocol.xms);
    assert.equal(after.supply, before.supply - slashed, failure);
    assert.equal(after.locked, after.outside);
    assert.deepEqual(await protocol.brokenInvariants(), []);
    assert.match(await doctor("bond"), /its 112,500,000 XMS/, "stake with a jailed validator does not count");
    t.diagnostic(`${slashed} uxms were slashed and burned`);
  });

  test("joins by state sync, with all codes and pins", async () => {
    // The node cannot start from a snapshot that is older than its upgrade.
    const upgrade = Number(
      (await get<{ height: string }>(`${marsRest}/cosmos/upgrade/v1beta1/applied_plan/${PLAN}`)).height,
    );
    const snapshot = (Math.floor(upgrade / SNAPSHOT_INTERVAL) + 1) * SNAPSHOT_INTERVAL;
    await until("a snapshot", 600, async () => (await height()) > snapshot + 20);
    await network("kill", "mars-3");
    eraseData();
    await enableStateSync(3);
    // This waits until its state is that of another node.
    await start();

    const { result } = await get<{ result: { sync_info: { earliest_block_height: string } } }>(
      `${validatorRpc(3)}/status`,
    );
    assert.ok(Number(result.sync_info.earliest_block_height) > snapshot);
    const client = await CosmWasmClient.connect(validatorRpc(3));
    assert.deepEqual(
      await client.queryContractSmart(protocol.treasury, { config: {} }),
      await protocol.config(),
    );
    const pins = (node: number) => get(`${validatorRest(node)}/cosmwasm/wasm/v1/codes/pinned`);
    assert.deepEqual(await pins(3), await pins(0));
  });
});
