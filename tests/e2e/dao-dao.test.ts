// The treasury stakes surplus in a DAO made of the real DAO DAO contracts, turns a vote there, and gets its tokens back.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, test } from "node:test";

import { encodeMessage } from "mars-sdk/wire";

import * as chain from "./chain.ts";
import { decide, decideMessages } from "./dao.ts";
import * as protocol from "./protocol.ts";

const peers = process.env["MARS_PEERS"] ?? assert.fail("MARS_PEERS is not set: use tests/e2e/run dao-dao");
/** Founds the other DAO, and has no role in ours. */
const founder = chain.address("minter");
const client = await chain.connect("minter");
after(() => client.disconnect());

const query = (contract: string, msg: object) => chain.reader.queryContractSmart(contract, msg);
const execute = (contract: string, msg: object) => client.execute(founder, contract, msg, chain.gasFactor);
const store = async (file: string | URL) => (await client.upload(founder, readFileSync(file), chain.gasFactor)).codeId;
const instantiate = async (code: number, msg: object) =>
  (await client.instantiate(founder, code, msg, "other DAO", chain.gasFactor)).contractAddress;

async function createDao(token: string): Promise<{ staking: string; proposals: string }> {
  const code = (name: string) => store(join(peers, `${name}.wasm`));
  const module = async (label: string, msg: object) =>
    ({ code_id: await code(label), msg: encodeMessage(msg), funds: [], label });
  const staking_contract = { new: { staking_code_id: await code("cw20_stake"), unstaking_duration: { height: 1 } } };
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
  return { staking: await query(await query(core, { voting_module: {} }), { staking_contract: {} }), proposals };
}

test("a delegator's vote decides a proposal in DAO DAO", async () => {
  const token = await instantiate(chain.contracts.usdm.code_id, { name: "Vote", symbol: "VOTE", minter: founder });
  const asset = { cw20: token };
  await execute(token, { mint: { recipient: founder, amount: "1000" } });
  const { staking, proposals } = await createDao(token);
  await execute(token, { send: { contract: staking, amount: "400", msg: encodeMessage({ stake: {} }) } });

  const { treasury, governance } = protocol;
  const code_id = await store(new URL("artifacts/mars_delegator.wasm", chain.repository));
  const settings = { owner: governance, treasury, home: treasury, asset, venue: { contract: { staking, proposals } } };
  await decideMessages("Create a delegator", [
    { wasm: { instantiate: { admin: governance, code_id, msg: encodeMessage(settings), funds: [], label: "delegator" } } },
  ]);
  const [delegator = assert.fail("no delegator")] = await chain.reader.getContracts(code_id);
  const ofDelegator = (msg: object) => ({ contractAddress: delegator, msg });
  await decide(
    "List VOTE",
    { contractAddress: protocol.oracle, msg: { set_source: { asset, source: { fixed: { price: "1" } } } } },
    { contractAddress: treasury, msg: { register_asset: { asset, level: "de_fi", decimals: 6, cap: "1000" } } },
  );
  // With this gift, the treasury is large enough to accept the tokens, and can do without them.
  await client.execute(founder, treasury, { fund_surplus: {} }, chain.gasFactor, "", [{ denom: "uusdc", amount: "110000000000" }]);
  const mint = { mint: { min_out: "1", deadline: (await chain.now()) + 600 } };
  await execute(token, { send: { contract: treasury, amount: "600", msg: encodeMessage(mint) } });

  await decide(
    "Stake VOTE",
    { contractAddress: treasury, msg: { spend: { asset, amount: "600", recipient: delegator } } },
    ofDelegator({ stake: { amount: "600" } }),
  );
  assert.deepEqual([await protocol.held(asset), (await query(delegator, { holdings: {} })).staked], [0n, "600"]);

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
  await chain.eventually("unbonding", 90, async () => (await query(delegator, { holdings: {} })).claimable === "600");
  await execute(delegator, { claim: {} });
  await execute(delegator, { give_back: {} });
  assert.equal(await protocol.held(asset), 600n);
  assert.deepEqual(await protocol.brokenInvariants(), []);
});
