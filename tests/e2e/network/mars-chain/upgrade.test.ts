// A chain that was launched on stock wasmd, or with the previous release, moves to today's node, as docs/operate/upgrade.md says.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import type { Coin } from "@cosmjs/stargate";

import * as chain from "../../chain.ts";
import { decide } from "../../dao.ts";
import * as protocol from "../../protocol.ts";
import { assertAgreement, fromGenesis, fromSnapshot } from "../agreement.ts";
import { settled } from "../books.ts";
import { file, get, height, home, marsRest, network, until, validatorRpc } from "../control.ts";
import { asOperator, validatorAddress } from "../tools.ts";
import { bond, CHANNEL, execute, ONE, usdcHere } from "./accounts.ts";
import { doctor } from "./doctor.ts";
import { crossHalt } from "./halt.ts";
import { newcomer, relayed, supplyAddsUp, type Visitor } from "./orders.ts";
import { PLAN, unpairedSurrogate, zeroReward } from "./plan.ts";
import * as gov from "./proposals.ts";

function messages(template: string, planned: number): object[] {
  const values: Record<string, string> = {
    "FILL IN: address of the gov module": gov.authority,
    "FILL IN: denom of USDC": usdcHere,
    "FILL IN: address of the release multisig": chain.address("guardian"),
    "FILL IN: a height after the end of the vote": String(planned),
  };
  const text = readFileSync(file(`deploy/mars-chain/${template}`), "utf8");
  return JSON.parse(text, (_, value) => (typeof value === "string" && values[value]) || value).messages;
}

async function rewardCoins(): Promise<string[]> {
  const validator = await validatorAddress(0);
  const url = `${marsRest}/cosmos/distribution/v1beta1/validators/${validator}/outstanding_rewards`;
  return (await get<{ rewards: { rewards: Coin[] } }>(url)).rewards.rewards.map(({ denom }) => denom);
}

/** State that nothing but the upgrade could change. */
const atRest = () =>
  Promise.all([
    get(`${marsRest}/cosmos/bank/v1beta1/balances/${chain.address("guardian")}`),
    get(`${marsRest}/cosmos/staking/v1beta1/delegations/${bond}`),
    get(`${marsRest}/cosmwasm/wasm/v1/codes/pinned`),
    chain.tokens(chain.address("guardian"), protocol.xms),
    protocol.config(),
  ]);

const sendDuringHalt = (user: Visitor) =>
  user.transfer({ channel: CHANNEL, amount: 7n * ONE, denom: "uusdc", to: user.owner, memo: "" });

/** Passes the proposal in a template, and switches all nodes at its height. Returns the arguments of `assertWorks`. */
async function upgrade(template: string): Promise<[unknown, Visitor]> {
  assert.equal(await zeroReward(), "0stake");
  assert.equal(await unpairedSurrogate(), "in a block");

  // A block takes at least a second.
  const planned = (await height()) + gov.VOTING + 15;
  const id = await gov.submit("regular", "Upgrade", ...messages(template, planned));
  assert.match(await doctor("chain upgrades"), /^ok/);
  await gov.validatorsVote(id, "no");
  await decide("Vote for the upgrade", {
    contractAddress: bond,
    msg: { decide: { proposal: id, option: "yes" } },
  });
  await execute("trader", bond, { vote: { proposal: id } });
  const [before, user] = [await atRest(), await newcomer()];
  await gov.endsAs(id, "PASSED");

  let transfer: Promise<unknown> | undefined;
  await crossHalt({ name: PLAN, height: planned }, async (node) => {
    transfer ??= sendDuringHalt(user);
    // The other two cannot continue the chain alone.
    if (node >= 2) await transfer;
    await network("upgrade", `mars-${node}`);
  });
  assert.deepEqual(await get(`${marsRest}/cosmos/upgrade/v1beta1/applied_plan/${PLAN}`), {
    height: String(planned),
  });
  return [before, user];
}

async function versionOf(node: number): Promise<string> {
  type Info = { result: { response: { version: string } } };
  return (await get<Info>(`${validatorRpc(node)}/abci_info`)).result.response.version;
}

/** What any upgrade must keep and bring. */
async function assertWorks(before: unknown, user: Visitor): Promise<void> {
  await network("kill", "relayer");
  await network("start", "relayer");

  assert.equal(await doctor("chain upgrades"), "ok: none is planned");
  assert.deepEqual(await atRest(), before);
  assert.equal(await zeroReward(), "0uxms");
  assert.match(await unpairedSurrogate(), /a contract message has the unpaired surrogate \\ud83d/);
  await execute("trader", bond, { claim: {} });
  await settled();
  assert.equal(
    await chain.coins(user.owner, usdcHere),
    7n * ONE,
    "what was sent during the halt has arrived",
  );
  await until(
    "new prices",
    300,
    async () => (await protocol.simulateMint({ native: usdcHere }, ONE)).receipt !== null,
  );

  const held = await user.holdings();
  const stray = await relayed(await user.order(ONE, "uusdc", ""));
  assert.match(JSON.stringify(stray.events), /does not call its receiver, the contract mars:gateway/);
  assert.deepEqual(await user.holdings(), held, "a transfer without an order is refunded");
  await relayed(await user.order(ONE, "uusdc", user.memo()));
  assert.ok((await user.holdings()).usdm > held.usdm, "an order still mints");
  await supplyAddsUp();
}

// A network that somebody started before the tests may have had today's node from the start.
const [isStock, isPrevious] = [
  !existsSync(join(home, "has-own-node")),
  existsSync(join(home, "previous-node")),
];

if (isStock)
  test("the upgrade from stock wasmd keeps balances, contracts, the bond and the channel", async () => {
    assert.match(await doctor("chain fees"), /^problem: the node runs "WasmApp"/);
    assert.match(await doctor("chain messages"), /^problem: .* is not disabled/);
    assert.match(await doctor("chain permissions"), /^problem: the deployer/);
    await asOperator(1, `0.01sats,${gov.XMS_GAS_PRICE}`, "bank", "send", "validator", gov.proposer, "1uxms");
    await until("a foreign reward", 60, async () => (await rewardCoins()).includes("sats"));

    await assertWorks(...(await upgrade("fee-coins.json")));
    assert.deepEqual(await rewardCoins(), [usdcHere, "uusdm", "uxms"]);
  });

if (isPrevious) {
  test("the upgrade from the previous release keeps balances, contracts, the bond and the channel", async (t) => {
    const previous = readFileSync(join(home, "previous-node"), "utf8").trim();
    const counter = () => get(`${marsRest}/ibc/apps/transfer/v1/total_escrow/uxms`);
    const before = await counter();
    const upgraded = await upgrade((await versionOf(0)) === "0.18.0" ? "limits.json" : "upgrade.json");
    const synced = await fromSnapshot();
    await assertWorks(...upgraded);
    assert.deepEqual(await counter(), before, "the plan does not take the chain for one of stock wasmd");

    const replay = fromGenesis();
    await replay.runUntilPlan(previous, PLAN);
    await assertAgreement(t, replay, synced);
  });

  // Today's node executes a block during its votes, so it could reach a plan too early.
  test("after the upgrade from the previous release, nodes stop for the next plan only once its block is decided", async (t) => {
    // Without the bond's vote, the validators decide.
    await network("kill", "keeper");
    t.after(() => network("start", "keeper"));
    const plan = { name: "next", height: (await height()) + gov.EXPEDITED_VOTING + 15 };
    const id = await gov.submit("expedited", "Upgrade again", {
      "@type": "/cosmos.upgrade.v1beta1.MsgSoftwareUpgrade",
      authority: gov.authority,
      plan,
    });
    await gov.validatorsVote(id, "yes");
    await gov.endsAs(id, "PASSED");
    await crossHalt(plan, async (node) => {
      await network("kill", `mars-${node}`);
      // No binary knows this plan, so one that skips it stands in for the next release.
      await network("start", `mars-${node}`, `--unsafe-skip-upgrades=${plan.height}`);
    });
    await assertAgreement(t);
  });
}
