// A DAO made of the real DAO DAO contracts holds USDM, and our treasury votes in such a DAO.

import assert from "node:assert/strict";
import { test } from "node:test";

import { encodeMessage } from "mars-sdk/wire";

import * as chain from "./chain.ts";
import { decide, decideMessages } from "./dao.ts";
import { code, execute, founder, give, instantiate, query, store } from "./peers.ts";
import * as protocol from "./protocol.ts";

/** Its founder has staked 400 of 1,000 tokens. */
async function createDao(): Promise<Record<"token" | "core" | "staking" | "proposals", string>> {
  const token = await instantiate(chain.contracts.usdm.code_id, {
    name: "Vote",
    symbol: "VOTE",
    minter: founder,
  });
  await execute(token, { mint: { recipient: founder, amount: "1000" } });
  const module = async (label: string, msg: object) => ({
    code_id: await code(label),
    msg: encodeMessage(msg),
    funds: [],
    label,
  });
  const staking_contract = {
    new: { staking_code_id: await code("cw20_stake"), unstaking_duration: { height: 1 } },
  };
  const core = await instantiate(await code("dao_dao_core"), {
    name: "Other DAO",
    description: "Other DAO",
    automatically_add_cw20s: false,
    automatically_add_cw721s: false,
    voting_module_instantiate_info: await module("dao_voting_cw20_staked", {
      token_info: { existing: { address: token, staking_contract } },
    }),
    proposal_modules_instantiate_info: [
      await module("dao_proposal_single", {
        threshold: { absolute_percentage: { percentage: { majority: {} } } },
        max_voting_period: { time: 14 * 86_400 },
        only_members_execute: false,
        allow_revoting: false,
        pre_propose_info: { anyone_may_propose: {} },
        close_proposal_on_execution_failure: true,
      }),
    ],
  });
  const [{ address: proposals }] = await query(core, { proposal_modules: {} });
  const staking = await query(await query(core, { voting_module: {} }), { staking_contract: {} });
  await execute(token, { send: { contract: staking, amount: "400", msg: encodeMessage({ stake: {} }) } });
  return { token, core, staking, proposals };
}

test("a DAO DAO treasury mints and exits through the gateway", async () => {
  const { core, proposals } = await createDao();
  const amount = "1000000000";
  await give(core, [{ denom: "uusdc", amount }]);
  async function enact(proposal_id: number, denom: string, action: object): Promise<bigint[]> {
    const msg = encodeMessage({ order: { action, deadline: (await chain.now()) + 600, owner: core } });
    const call = { contract_addr: chain.mars.network.address("gateway"), msg, funds: [{ denom, amount }] };
    await execute(proposals, {
      propose: { title: "Order", description: "", msgs: [{ wasm: { execute: call } }] },
    });
    await execute(proposals, { vote: { proposal_id, vote: "yes" } });
    await execute(proposals, { execute: { proposal_id } });
    return Promise.all(["uusdc", "uusdm"].map((held) => chain.coins(core, held)));
  }
  const exit = (min_out: string) => ({ exit: { asset: { native: "uusdc" }, min_out } });

  assert.deepEqual(await enact(1, "uusdc", { mint: { min_out: amount } }), [0n, 1_000_000_000n]);
  // DAO DAO swallows the error of a proposal, so only the balances show that it lost nothing.
  assert.deepEqual(await enact(2, "uusdm", exit(amount)), [0n, 1_000_000_000n]);
  assert.deepEqual(await enact(3, "uusdm", exit("999000000")), [999_500_000n, 0n]);
});

test("a delegator's vote decides a proposal in DAO DAO", async () => {
  const { token, staking, proposals } = await createDao();
  const asset = { cw20: token };
  const { treasury, governance } = protocol;
  const code_id = await store(new URL("artifacts/mars_delegator.wasm", chain.repository));
  const settings = {
    owner: governance,
    treasury,
    home: treasury,
    asset,
    venue: { contract: { staking, proposals } },
  };
  await decideMessages("Create a delegator", [
    {
      wasm: {
        instantiate: {
          admin: governance,
          code_id,
          msg: encodeMessage(settings),
          funds: [],
          label: "delegator",
        },
      },
    },
  ]);
  const [delegator = assert.fail("no delegator")] = await chain.reader.getContracts(code_id);
  const ofDelegator = (msg: object) => ({ contractAddress: delegator, msg });
  await decide(
    "List VOTE",
    { contractAddress: protocol.oracle, msg: { set_source: { asset, source: { fixed: { price: "1" } } } } },
    {
      contractAddress: treasury,
      msg: { register_asset: { asset, level: "de_fi", decimals: 6, cap: "1000" } },
    },
  );
  // With this gift, the treasury is large enough to accept the tokens, and can do without them.
  await execute(treasury, { fund_surplus: {} }, [{ denom: "uusdc", amount: "110000000000" }]);
  const mint = { mint: { min_out: "1", deadline: (await chain.now()) + 600 } };
  await execute(token, { send: { contract: treasury, amount: "600", msg: encodeMessage(mint) } });

  await decide(
    "Stake VOTE",
    { contractAddress: treasury, msg: { spend: { asset, amount: "600", recipient: delegator } } },
    ofDelegator({ stake: { amount: "600" } }),
  );
  assert.deepEqual(
    [await protocol.held(asset), (await query(delegator, { holdings: {} })).staked],
    [0n, "600"],
  );

  await decide(
    "Propose and support",
    ofDelegator({ propose: { title: "Accept USDM", description: "As collateral.", messages: [] } }),
    ofDelegator({ decide: { proposal: 1, option: "yes" } }),
  );
  const tally = async () => {
    const { status, votes } = (await query(proposals, { proposal: { proposal_id: 1 } })).proposal;
    return { status, ...votes };
  };
  await execute(proposals, { vote: { proposal_id: 1, vote: "no" } });
  assert.deepEqual(await tally(), { status: "open", yes: "0", no: "400", abstain: "0" });
  await execute(delegator, { vote: { proposal: 1 } });
  assert.deepEqual(await tally(), { status: "passed", yes: "600", no: "400", abstain: "0" });

  await decide("Leave", ofDelegator({ unstake: { amount: "600" } }));
  await chain.eventually(
    "unbonding",
    async () => (await query(delegator, { holdings: {} })).claimable === "600",
  );
  await execute(delegator, { claim: {} });
  await execute(delegator, { give_back: {} });
  assert.equal(await protocol.held(asset), 600n);
  assert.deepEqual(await protocol.brokenInvariants(), []);
});
